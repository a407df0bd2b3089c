"""Finds the tests of a release that the next tree has too, so that one run stands for both.

A test is repeated if its code, the rest of its module, the helpers that those import and the files
that they name are all unchanged.
"""

import ast
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

TESTS = Path("python/tests")
# These come from the release. Its tests find all other folders in today's tree.
OWN_FOLDERS = "docs", "examples", "python"


def repeated_tests(old: Path, new: Path, file_name: str) -> set[str]:
    """Returns the names of the file's test functions that are the same in both trees."""
    if not (new / TESTS / file_name).is_file():
        return set()
    source = (old / TESTS / file_name).read_text()
    tests, support = split(source)
    new_tests, new_support = split((new / TESTS / file_name).read_text())
    words = set(re.findall(r"\w+", source))
    if list(relevant(support, words)) != list(relevant(new_support, words)):
        return set()
    if not same_inputs(old, new, [*support, ast.parse("import conftest")]):
        return set()
    unchanged = {ast.dump(test) for test in new_tests}
    return {t.name for t in tests if ast.dump(t) in unchanged and same_inputs(old, new, [t])}


def split(source: str) -> tuple[list[ast.FunctionDef], list[ast.stmt]]:
    """Returns a module's tests and its other statements. A test that others call is a helper."""
    module = ast.parse(source)
    used = {node.id for node in ast.walk(module) if isinstance(node, ast.Name)}
    functions = [node for node in module.body if isinstance(node, ast.FunctionDef)]
    tests = [f for f in functions if f.name.startswith("test_") and f.name not in used]
    return tests, [node for node in module.body if node not in tests]


def relevant(support: list[ast.stmt], words: set[str]) -> Iterator[str]:
    """Yields the statements, without the imports and plain definitions of names not in words."""
    for node in support:
        if isinstance(node, ast.Import | ast.ImportFrom):
            for alias in node.names:
                if (alias.asname or alias.name).partition(".")[0] in words | {"*"}:
                    yield f"{getattr(node, 'module', '')} {ast.dump(alias)}"
        elif (
            not isinstance(node, ast.FunctionDef | ast.ClassDef)
            or node.decorator_list
            or node.name in words
            or node.name.startswith(("setup", "teardown", "pytest_"))
        ):
            yield ast.dump(node)


def same_inputs(old: Path, new: Path, code: Iterable[ast.AST]) -> bool:
    """Returns whether all that the code imports or names, even indirectly, is the same in both."""
    pending = list(code)
    seen: set[str] = set()
    while pending:
        for pattern in set(named_paths(pending.pop())) - seen:
            seen.add(pattern)
            files = contents(old, pattern)
            if files != contents(new, pattern):
                return False
            pending += [ast.parse(text) for path, text in files.items() if path.suffix == ".py"]
    return True


def named_paths(code: ast.AST) -> Iterator[str]:
    """Yields a glob pattern for each import or string that may name a file of the release."""
    # A single word names a folder only as part of a path, as in HOME / "docs"
    operands = {node.right for node in ast.walk(code) if isinstance(node, ast.BinOp)}
    for node in ast.walk(code):
        if isinstance(node, ast.ImportFrom):
            yield f"{TESTS}/{node.module}.py"
        elif isinstance(node, ast.Import):
            yield from (f"{TESTS}/{alias.name}.py" for alias in node.names)
        elif isinstance(node, ast.Constant) and isinstance(text := node.value, str):
            # A string may be the source of a child process
            yield from (f"{TESTS}/{n}.py" for n in re.findall(r"(?:import|from) (\w+)", text))
            if re.fullmatch(r"\w[\w./*-]{0,200}", text) and "**" not in text:
                yield f"{TESTS}/{text}"
                if text.partition("/")[0] in OWN_FOLDERS and ("/" in text or node in operands):
                    yield text


def contents(tree: Path, pattern: str) -> dict[Path, bytes]:
    """Reads the files that match, and those in the folders that match."""
    paths = (path for match in tree.glob(pattern) for path in [match, *match.rglob("*")])
    return {path.relative_to(tree): path.read_bytes() for path in paths if path.is_file()}
