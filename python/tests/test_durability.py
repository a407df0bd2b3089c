"""What a home confirms is on the disk."""

import errno
import fcntl
import os
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from garrison import GarrisonError
from garrison._sites.storage.files import sync_folder, write_json, write_private
from garrison._sites.storage.home import Home
from garrison._sites.storage.lock import locked
from garrison._sites.storage.log import Log


@pytest.fixture
def synced(monkeypatch):
    inodes = []
    monkeypatch.setattr(sys, "platform", "linux")
    monkeypatch.setattr(os, "fsync", lambda descriptor: inodes.append(os.fstat(descriptor).st_ino))
    return inodes


def on_macos(monkeypatch, answer):
    monkeypatch.setattr(sys, "platform", "darwin")
    monkeypatch.setattr(fcntl, "F_FULLFSYNC", 51, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", answer)


def test_new_folders_and_decisions_are_synced(tmp_path, synced):
    home = Home(tmp_path / "new/home", "0" * 16)
    assert {tmp_path.stat().st_ino, home.path.parent.stat().st_ino} <= set(synced)
    home.approvals.ask("task", "text")
    for decide in home.approvals.approve, home.approvals.forget:
        synced.clear()
        decide("task")
        assert synced == [(home.path / "tasks").stat().st_ino]


def test_macos_flushes_the_drive(tmp_path, synced, monkeypatch):
    requests = []
    on_macos(monkeypatch, lambda _, request: requests.append(request))
    write_private(tmp_path / "ledger", [b"1"])
    Log(tmp_path).add("run", "update")
    assert (requests, synced) == ([51] * 4, [])


def test_only_an_unsupported_flush_falls_back(tmp_path, synced, monkeypatch):
    def fail(*_):
        raise OSError(code, "no flush")

    on_macos(monkeypatch, fail)
    code = errno.ENOTSUP
    write_private(tmp_path / "ledger", [b"1"])
    assert len(synced) == 2
    code = errno.EIO
    with pytest.raises(OSError, match="no flush"):
        write_private(tmp_path / "ledger", [b"2"])
    assert (tmp_path / "ledger").read_bytes() == b"1"


def test_a_folder_may_lack_a_sync_but_not_fail_at_it(tmp_path, synced, monkeypatch):
    errors = [OSError(errno.ENOTSUP, "unsupported"), OSError(errno.EIO, "lost")]
    monkeypatch.setattr(os, "fsync", Mock(side_effect=errors))
    sync_folder(tmp_path)
    with pytest.raises(OSError, match="lost"):
        sync_folder(tmp_path)


@pytest.mark.parametrize("code", [errno.EACCES, errno.EAGAIN])
def test_a_held_lock_keeps_a_site_out(tmp_path, monkeypatch, code):
    monkeypatch.setattr(fcntl, "lockf", Mock(side_effect=OSError(code, "held")))
    with pytest.raises(GarrisonError, match="another site"), locked(tmp_path, alone=False):
        pass


def test_a_home_on_which_chmod_has_no_effect_is_named(tmp_path, monkeypatch, caplog):
    tmp_path.chmod(0o777)
    monkeypatch.setattr(Path, "chmod", Mock())
    Home(tmp_path, "0" * 16)
    assert "use a Linux folder" in caplog.text


@pytest.mark.parametrize("platform, cause", [("linux", "No locks"), ("win32", "Windows")])
def test_only_a_home_with_limits_needs_file_locks(tmp_path, monkeypatch, platform, cause):
    home = Home(tmp_path / "home", "0" * 16)
    monkeypatch.setattr(fcntl, "lockf", Mock(side_effect=OSError(errno.ENOLCK, "No locks")))
    monkeypatch.setattr("garrison._sites.storage.lock.sys", Mock(platform=platform))
    with home.in_use():
        assert home.updates_left() is None
    with pytest.raises(GarrisonError, match=f"limits need a file lock.*{cause}"):
        home.change_limits({"max_steps": 1})


def test_a_shared_home_is_locked_until_its_last_site_ends(tmp_path):
    home = Home(tmp_path / "home", "0" * 16)
    with home.in_use():
        with home.in_use():
            pass
        with pytest.raises(GarrisonError, match="another site"):
            home.change_limits({"max_steps": 1})
    home.change_limits({"max_steps": 1})
    assert home.updates_left() == 1


def test_a_full_disk_keeps_the_earlier_file_and_leaves_no_draft(tmp_path, monkeypatch):
    write_json(file := tmp_path / "limits.json", {"max-steps": 1})
    before = file.read_bytes()
    full = Mock(side_effect=OSError(errno.ENOSPC, "No space"))
    monkeypatch.setattr("garrison._sites.storage.files.sync", full)
    with pytest.raises(GarrisonError, match="No space; the home must be"):
        write_json(file, {})
    assert list(tmp_path.iterdir()) == [file] and file.read_bytes() == before


def test_only_a_home_without_limits_goes_without_a_log(tmp_path, monkeypatch, caplog):
    Home(tmp_path / "limited", "0" * 16).change_limits({"max_steps": 2})
    # A mode would not bind root
    monkeypatch.setattr(os, "access", lambda *_: False)
    for name in "free", "limited":
        with (home := Home(tmp_path / name, "0" * 16)).in_use():
            home.log.add("run", "update")
    assert not list((tmp_path / "free").iterdir())
    assert caplog.text.count("keeps no log") == 1
    with (home := Home(tmp_path / "limited", "0" * 16)).in_use():
        assert home.updates_left() == 1
