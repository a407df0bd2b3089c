"""repeated_tests.py OLD NEW FILE...: prints the tests in a release's files that NEW does not repeat.

NEW repeats a test if it has the same code, with the definitions that the test uses, and with the
examples and the pages' code blocks that those name. Marks do not count. Neither do conftest.py and
the fixtures that use no name of the package, since they only set the stage.
"""

import ast
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

TESTS = Path("python/tests")
MARK = re.compile(r"(pytest\.mark\.)?(long|quick|versioned|timeout)\b")
# The name under which a module's statements are listed if they affect all its tests
ALWAYS = ""


def unrepeated_tests(old: Path, new: Path, file_name: str) -> list[str]:
    """Returns the names of the file's test functions that are missing or different in `new`."""
    module = Path(file_name).stem
    tests = [name for name in definitions(old, module) if name.startswith("test_")]
    changed = [name for name in tests if not code(old, module, name) <= code(new, module, name)]
    # A test that builds a release checks that earlier one, as today's tests do.
    return [name for name in changed if ".ci/released" not in "".join(code(old, module, name))]


def code(tree: Path, module: str, test: str) -> set[str]:
    """Returns the text of the test, and of all that it uses, even indirectly."""
    found: set[str] = set()
    pending = [(module, test), (module, ALWAYS)]
    seen = set(pending)
    while pending:
        module, name = pending.pop()
        for statement in definitions(tree, module).get(name, []):
            found |= texts(tree, module, statement)
            pending += uses(tree, module, statement) - seen
            seen.update(pending)
    return found


@cache
def definitions(tree: Path, module: str) -> dict[str, list[ast.stmt]]:
    """Returns a module's statements by the names that they bind. Empty outside the tests."""
    file = tree / TESTS / f"{module}.py"
    found: dict[str, list[ast.stmt]] = {}
    if module != "conftest" and file.is_file():
        for statement in ast.parse(file.read_text()).body:
            for name, part in bindings(statement):
                found.setdefault(name, []).append(part)
    return found


def bindings(node: ast.stmt) -> Iterator[tuple[str, ast.stmt]]:
    """Yields each name that the statement binds, with the part that does so, without marks."""
    if isinstance(node, ast.ImportFrom):
        for alias in node.names:
            yield alias.asname or alias.name, ast.ImportFrom(node.module, [alias], node.level)
    elif isinstance(node, ast.Import):
        for alias in node.names:
            yield (alias.asname or alias.name).partition(".")[0], ast.Import([alias])
    elif isinstance(node, ast.FunctionDef | ast.ClassDef):
        node.decorator_list = [d for d in node.decorator_list if not MARK.match(ast.unparse(d))]
        yield ALWAYS if has_decorator(node, "autouse") else node.name, node
    elif isinstance(node, ast.Assign):
        names = (name for target in node.targets for name in ast.walk(target))
        yield from ((name.id, node) for name in names if isinstance(name, ast.Name))
    elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        yield ALWAYS, node


def has_decorator(node: ast.stmt, word: str) -> bool:
    return any(word in ast.unparse(d) for d in getattr(node, "decorator_list", []))


@cache
def uses(tree: Path, module: str, statement: ast.stmt) -> set[tuple[str, str]]:
    """Returns the module and name of each definition that the statement may refer to."""
    found = set()
    for node in ast.walk(statement):
        if isinstance(node, ast.ImportFrom):
            found |= {(str(node.module), name) for name in [ALWAYS, *(a.name for a in node.names)]}
        elif isinstance(node, ast.Import):
            found |= {(a.name, name) for a in node.names for name in definitions(tree, a.name)}
        elif isinstance(node, ast.Name):
            found.add((module, node.id))
        elif isinstance(node, ast.arg):
            found.add((module, node.arg))
    # A string may name a fixture or a global
    return found | {(module, text) for text in strings(statement)}


@cache
def texts(tree: Path, module: str, statement: ast.stmt) -> set[str]:
    """Returns what is compared of a statement: its own text, and that of the files that it names."""
    if isinstance(statement, ast.Import | ast.ImportFrom):
        return {ast.unparse(statement)} if imports_package(statement) else set()
    found = {text for name in strings(statement) for text in file_texts(tree, name)}
    bound = definitions(tree, module)
    used = (node for _, name in uses(tree, module, statement) for node in bound.get(name, []))
    if not has_decorator(statement, "fixture") or any(map(imports_package, used)):
        found.add(ast.unparse(statement))
    return found


def imports_package(node: ast.stmt) -> bool:
    is_import = isinstance(node, ast.Import | ast.ImportFrom)
    return is_import and ast.unparse(node).split()[1].partition(".")[0] == "garrison"


def strings(statement: ast.stmt) -> set[str]:
    constants = (node.value for node in ast.walk(statement) if isinstance(node, ast.Constant))
    return {value for value in constants if isinstance(value, str)}


def file_texts(tree: Path, name: str) -> Iterator[str]:
    """Yields the code blocks of a page of that name, or the files of such an example or input."""
    if re.fullmatch(r"(docs/)?(reference/)?[\w-]+\.md", name):
        for page in tree.glob("docs/" + name.removeprefix("docs/")):
            yield from re.findall("```.*?```", page.read_text(), re.DOTALL)
    elif re.fullmatch(r"(examples|python/tests)/[\w./-]+", name):
        for file in tree / name, *(tree / name).rglob("*"):
            if file.is_file() and file.suffix != ".md":
                yield file.read_text("latin-1")


if __name__ == "__main__":
    old_tree, new_tree = map(Path, sys.argv[1:3])
    for file_name in sys.argv[3:]:
        for test_name in unrepeated_tests(old_tree, new_tree, file_name):
            print(f"{old_tree / TESTS / file_name}::{test_name}")
