/** What a comparison knows of each trained model, and the score that it judges by. */
package dev.garrison.compare.assessment;
