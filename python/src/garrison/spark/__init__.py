"""Estimators for Spark ML. They need PySpark 4.2 or newer, and Garrison's server on the driver.

Example:
    model = GarrisonClassifier(labelCol="churn", numWorkers=7, f=1).fit(train)
    scored = model.transform(new)
"""

from garrison._errors import extra

with extra("spark"):
    from garrison.spark._estimators import GarrisonClassifier, GarrisonRegressor
    from garrison.spark._model import GarrisonModel

__all__ = ["GarrisonClassifier", "GarrisonModel", "GarrisonRegressor"]

# A saved stage names its class, and has to open in later releases too
for _stage in GarrisonClassifier, GarrisonModel, GarrisonRegressor:
    _stage.__module__ = __name__
