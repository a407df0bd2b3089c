"""The tasks that a member has approved or has yet to read. Java sites use the same files."""

from pathlib import Path

from garrison._sites.storage.files import (
    accessing,
    make_private_folder,
    remove,
    rename,
    write_private,
)


class Approvals:
    def __init__(self, home: Path) -> None:
        self._folder = home / "tasks"

    def is_approved(self, task: str) -> bool:
        return (self._folder / f"{task}.approved").exists()

    def pending(self) -> dict[str, str]:
        """The description of the waiting task, if there is one, by its identity."""
        with accessing(self._folder):
            files = self._folder.glob("*.pending")
            return {file.stem: file.read_text("utf-8", "replace") for file in files}

    def ask(self, task: str, description: str) -> None:
        """Makes this the one waiting task."""
        with accessing(self._folder):
            make_private_folder(self._folder)
            for earlier in self._folder.glob("*.pending"):
                earlier.unlink(missing_ok=True)
            write_private(self._folder / f"{task}.pending", [description.encode()])

    def approve(self, task: str) -> None:
        with accessing(self._folder):
            rename(self._folder / f"{task}.pending", self._folder / f"{task}.approved")

    def forget(self, task: str) -> None:
        if self.is_approved(task):
            with accessing(self._folder):
                remove(self._folder / f"{task}.approved")
