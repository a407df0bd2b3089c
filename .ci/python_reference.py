"""Prints docs/python-reference.md. It parses the package, so it needs none of its libraries."""

import ast
import itertools
import re
import textwrap
from collections.abc import Iterator
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[1] / "python/src"
HEAD = """\
# Python reference

<!-- Generated from the docstrings: python3 .ci/python_reference.py > docs/python-reference.md -->

This page lists every public name of the package. The guides are [Python](python.md) and [Test a defence on your PyTorch model](simulation.md)."""

Definition = ast.ClassDef | ast.FunctionDef


def parse(module: str) -> ast.Module:
    path = SOURCES.joinpath(*module.split("."))
    return ast.parse(
        (path / "__init__.py" if path.is_dir() else path.with_suffix(".py")).read_bytes()
    )


def find(module: ast.Module, name: str) -> tuple[ast.Module, Definition] | None:
    """Follows imports within the package. None stands for another library's name."""
    for statement in module.body:
        if isinstance(statement, Definition) and statement.name == name:
            return module, statement
    for node in ast.walk(module):
        if (
            isinstance(node, ast.ImportFrom)
            and node.module
            and node.module.split(".")[0] == "garrison"
        ):
            for alias in node.names:
                if name == (alias.asname or alias.name):
                    return find(parse(node.module), alias.name)
    return None


def exported(module: ast.Module) -> list[str]:
    for statement in module.body:
        match statement:
            case ast.Assign([ast.Name("__all__")], value):
                return list(ast.literal_eval(value))
    return []


def prose(docstring: str | None) -> Iterator[str]:
    """Paragraphs, with Google's sections as lists and indented lines as code."""
    for paragraph in (docstring or "").split("\n\n"):
        title, _, rest = paragraph.partition("\n")
        if title in ("Args:", "Attributes:", "Raises:"):
            items = (
                " ".join(item.split()).partition(": ")
                for item in re.split(r"\n(?=\S)", textwrap.dedent(rest))
            )
            yield "Arguments:" if title == "Args:" else title
            yield "\n".join(f"- `{name}`: {text}" for name, _, text in items)
        elif title == "Example:" or title.startswith(("    ", ">>>")):
            yield f"```python\n{textwrap.dedent(rest if title == 'Example:' else paragraph)}\n```"
        elif paragraph:
            yield " ".join(paragraph.split())


def signature(name: str, function: ast.FunctionDef) -> str:
    for node in ast.walk(function.args):
        if isinstance(node, ast.arg):
            node.annotation = None
    return f"{name}({re.sub('^(self|cls)(, |$)', '', ast.unparse(function.args))})"


def members(module: ast.Module, definition: ast.ClassDef) -> Iterator[str]:
    """The documented ones, with those of its bases in this package."""
    bodies = [
        definition.body,
        *(node.body for node in definition.body if isinstance(node, ast.FunctionDef)),
    ]
    for pair in (pair for body in bodies for pair in itertools.pairwise(body)):
        match pair:
            case (ast.AnnAssign(target) | ast.Assign([target]), ast.Expr(ast.Constant(str(text)))):
                if not (name := ast.unparse(target).removeprefix("self.")).startswith("_"):
                    yield f"**`{name}`**: {' '.join(text.split())}"
    for node in definition.body:
        if (
            isinstance(node, ast.FunctionDef)
            and re.match("[a-z]|__(call|iter)__", node.name)
            and ast.get_docstring(node)
        ):
            is_property = any("property" in ast.unparse(mark) for mark in node.decorator_list)
            title = node.name if is_property else signature(node.name, node)
            yield f"**`{title}`**: " + "\n\n".join(prose(ast.get_docstring(node)))
    for base in definition.bases:
        if (found := find(module, ast.unparse(base))) and isinstance(found[1], ast.ClassDef):
            yield from members(found[0], found[1])


def entry(module: ast.Module, name: str) -> Iterator[str]:
    if not (found := find(module, name)) or not ast.get_docstring(found[1]):
        raise SystemExit(f"error: {name} is exported, but is no class or function with a docstring")
    home, definition = found
    yield f"### {name}"
    callers = [
        n
        for n in (definition, *definition.body)
        if isinstance(n, ast.FunctionDef) and n.name in (name, "__init__")
    ]
    # Only Garrison makes these
    is_provided = name in ("AdversaryView", "Round", "ServerView", "TrustedExamples")
    for caller in [] if is_provided else callers:
        yield f"```python\n{textwrap.fill(signature(name, caller), 100, subsequent_indent='    ')}\n```"
    for node in dict.fromkeys([definition, *callers]):
        yield from prose(ast.get_docstring(node))
    if isinstance(definition, ast.ClassDef):
        yield from members(home, definition)


def page() -> Iterator[str]:
    yield HEAD
    paths = [path for path in SOURCES.glob("garrison/[a-z]*") if path.suffix in ("", ".py")]
    for name in "garrison", *sorted(f"garrison.{path.stem}" for path in paths):
        module = parse(name)
        yield f"## {name}"
        yield from prose(ast.get_docstring(module))
        for member in exported(module):
            yield from entry(module, member)


if __name__ == "__main__":
    print("\n\n".join(page()))
