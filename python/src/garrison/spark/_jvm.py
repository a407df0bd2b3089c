"""Brings Garrison's classes into the JVM of a Spark application that is already running."""

import re
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from py4j.java_gateway import JavaClass
from py4j.protocol import Py4JJavaError

from garrison._bridge import installation
from garrison._errors import GarrisonError

_PACKAGE = "dev.garrison.spark."


def refuse_connect(part: object) -> None:
    """Takes a session or a table."""
    if type(part).__module__.startswith("pyspark.sql.connect"):
        raise GarrisonError(
            "Spark Connect is not supported, since Garrison runs its server beside the driver;"
            " start a classic session, with a master in place of spark.remote and"
            " spark.api.mode=connect"
        )


def java_class(session: Any, name: str) -> Any:
    """One of Garrison's. The first call gives the jar to the driver and the executors."""
    refuse_connect(session)
    context = session.sparkContext
    if not hasattr(context, "_has_garrison"):
        _check_versions(context)
        _add_jar(context)
        context._has_garrison = True
    return JavaClass(_PACKAGE + name, context._gateway._gateway_client)


def _check_versions(context: Any) -> None:
    java = context._jvm.System.getProperty("java.specification.version")
    spark = tuple(int(part) for part in re.findall(r"\d+", context.version)[:2])
    if float(java) < 25 or spark < (4, 2):
        raise GarrisonError(
            f"this is Spark {context.version} on Java {java}; Garrison needs Spark 4.2 or newer on"
            " Java 25 or newer, which JAVA_HOME chooses"
        )


def _add_jar(context: Any) -> None:
    jvm = context._jvm
    loader = jvm.Thread.currentThread().getContextClassLoader()
    given = loader.getResource((_PACKAGE + "Train").replace(".", "/") + ".class")
    jar = _jar() if given is None else None
    if jar is not None:
        _application_loader(loader).addURL(jvm.java.io.File(str(jar)).toURI().toURL())
        context._gateway.garrison_jar = jar
    # A later application in this process has the same JVM, but other executors
    if jar := getattr(context._gateway, "garrison_jar", None):
        context._jsc.addJar(jar.as_uri())


def _jar() -> Path:
    home = installation.home()
    for jar in home / "spark/garrison-spark.jar", home / "spark/target/garrison-spark.jar":
        if jar.is_file():
            return jar
    raise GarrisonError(
        f"{home}: has no garrison-spark.jar; in Garrison's clone, run: pip install ./python/server"
    )


def _application_loader(loader: Any) -> Any:
    """The outermost one that takes jars, which all of Spark's threads see."""
    found = None
    while loader is not None:
        if re.fullmatch(r"(Mutable|ChildFirst)URLClassLoader", loader.getClass().getSimpleName()):
            found = loader
        loader = loader.getParent()
    if found is None:
        raise GarrisonError(
            f"this driver takes no jar while it runs; start it with spark.jars={_jar()}"
        )
    return found


def _array(session: Any, values: list[Any], numbers: bool) -> Any:
    """Returns a Java array of doubles or of strings."""
    gateway = session.sparkContext._gateway
    array = gateway.new_array(
        gateway.jvm.double if numbers else gateway.jvm.java.lang.String, len(values)
    )
    for position, value in enumerate(values):
        array[position] = value
    return array


def copy_params(session: Any, stage: Any, java: Any, **replaced: Any) -> None:
    """Hands over the parameters that the user has set."""
    given = {p.name: stage.getOrDefault(p) for p in stage.params if stage.isSet(p)} | replaced
    for name, value in given.items():
        setter = getattr(java, "set" + name[0].upper() + name[1:])
        setter(_array(session, value, name == "thresholds") if isinstance(value, list) else value)


@contextmanager
def cancelled_by_ctrl_c(cancel: Callable[[], object]) -> Iterator[None]:
    """Makes the first Ctrl-C cancel a long call into Java, and then raise `KeyboardInterrupt`.

    PySpark's own handler breaks the connection that is waiting, and Py4J then may close the next
    one too, before it has cancelled anything. A handler of the user's stays.
    """
    handler = signal.getsignal(signal.SIGINT)
    is_sparks = str(getattr(handler, "__module__", "")).startswith("pyspark.")
    if not is_sparks or threading.current_thread() is not threading.main_thread():
        yield
        return
    cancelling = threading.Thread(target=cancel, daemon=True)

    def interrupted(*_: object) -> None:
        signal.signal(signal.SIGINT, handler)
        cancelling.start()

    signal.signal(signal.SIGINT, interrupted)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, handler)
        if cancelling.ident is not None:
            raise KeyboardInterrupt from None


@contextmanager
def refusals() -> Iterator[None]:
    """Raises a mistake of the user's as one line, even if a task has found it."""
    try:
        yield
    except Exception as error:
        # PySpark wraps some of Java's exceptions
        cause = error.java_exception if isinstance(error, Py4JJavaError) else None
        cause = cause or getattr(error, "_origin", None)
        outermost = True
        while cause is not None:
            kind = cause.getClass().getName()
            if kind == _PACKAGE + "Refusal" or (
                outermost and kind == "java.lang.IllegalArgumentException"
            ):
                raise GarrisonError(cause.getMessage()) from None
            cause, outermost = cause.getCause(), False
        raise
