"""Decides whether every fault without effect is an error.

It is one in a test, which would pass falsely. Any other program must ask for that.
"""

import os
import sys
import traceback
from enum import IntEnum

# Prefixes of the modules that run tests. Importing one is not enough, because other programs do that too.
_TEST_RUNNERS = ("_pytest.", "unittest.case.", "unittest.suite.", "doctest.", "behave.", "robot.running.")


class Level(IntEnum):
    """The warnings that fail a test: none, its doubts, or also its caveats."""

    OFF = 0
    STRICT = 1
    ALL = 2


_LEVELS = {
    **dict.fromkeys(("", "0", "false", "no", "off"), Level.OFF),
    **dict.fromkeys(("1", "true", "yes", "on"), Level.STRICT),
    "all": Level.ALL,
}


def is_strict() -> bool:
    return requested_level() != Level.OFF or _is_test_running()


def requested_level() -> Level:
    """An unknown value means strict, so that a typo cannot switch the checks off."""
    return _LEVELS.get(_requested_word(), Level.STRICT)


def describe_unknown_level() -> str | None:
    if _requested_word() in _LEVELS:
        return None
    return f"Hearsay: the strict level '{_requested_word()}' is unknown, and counts as true. Use false, true or all."


def _requested_word() -> str:
    return os.environ.get("HEARSAY_STRICT", "").strip().lower()


def _is_test_running() -> bool:
    """Looks at all threads, because the asyncio API makes its calls on other ones."""
    return any(
        f"{getattr(frame.f_globals.get('__spec__'), 'name', '')}.".startswith(_TEST_RUNNERS)
        for innermost in sys._current_frames().values()
        for frame, _ in traceback.walk_stack(innermost)
    )
