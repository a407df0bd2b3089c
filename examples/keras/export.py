"""Writes a small Keras classifier as a SavedModel that Garrison can train."""

import os
import sys
from pathlib import Path

os.environ["KERAS_BACKEND"] = "tensorflow"
# Where the package is, unless it is installed
HOME = os.environ.get("GARRISON_HOME", Path(__file__).resolve().parent / "../..")
sys.path.append(str(Path(HOME, "python/src")))

import keras
from garrison.keras import export

if __name__ == "__main__":
    export(
        keras.Sequential(
            [
                keras.Input((28, 28, 1)),
                keras.layers.Conv2D(16, 5, strides=2, activation="relu"),
                keras.layers.BatchNormalization(),
                keras.layers.Flatten(),
                keras.layers.Dropout(0.25),
                keras.layers.Dense(10),
            ]
        ),
        sys.argv[1],
    )
