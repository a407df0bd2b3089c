"""Usage: keras_export.py FOLDER. Exports a tiny model of one input with a release's package."""

import sys

import garrison.keras
import keras

keras.utils.set_random_seed(1)
model = keras.Sequential([keras.Input((1,)), keras.layers.Dense(2)])
garrison.keras.export(model, sys.argv[1])
