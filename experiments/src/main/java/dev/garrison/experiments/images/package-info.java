/** Reads users' pictures, alike for training and prediction. Not an API. */
package dev.garrison.experiments.images;
