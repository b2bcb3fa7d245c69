from ._records import Doubt, FaultStatus


class HearsayError(Exception):
    """An error response of the server: 400 bad input, 404 unknown, 409 not possible now, 504 timed out."""

    def __init__(self, message: str, status: int, field: str | None, skip_reason: str | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.field = field
        self.skip_reason = skip_reason
        """Set if a fault cannot work only because of HEARSAY_SERVER. pytest then skips the test."""


class ReplyError(Exception):
    """A node has answered `Group.call` with an error."""


class UnmatchedFaultError(Exception):
    """A test ended, a group was removed or a server stopped although one of its faults had no effect."""

    def __init__(self, faults: list[FaultStatus]) -> None:
        super().__init__(
            f"These faults never matched, so the test did not exercise them:{list_faults(faults)}\n"
            "Correct them, or inject them with optional=True."
        )
        self.faults = faults


class DoubtfulPassError(Exception):
    """The assertions of a test have held, but it has not shown that it tested its application."""

    def __init__(self, doubts: list[Doubt]) -> None:
        super().__init__(f"The test has not shown that it tested the application:{list_doubts(doubts)}")
        self.doubts = doubts


class DoubtfulPassWarning(UserWarning):
    """A test has passed, but Hearsay cannot tell whether it has tested its application."""


def describe_warnings(warnings: list[Doubt]) -> str:
    return (
        "Hearsay cannot tell whether a fault reached the application, or a check is complete:"
        f"{list_doubts(warnings)}\nTo make this warning an error, set HEARSAY_STRICT=true."
    )


def list_doubts(doubts: list[Doubt]) -> str:
    return "".join(f'\n  {doubt.text} If that is intended, call accept_doubt("{doubt.name}").' for doubt in doubts)


def list_faults(faults: list[FaultStatus]) -> str:
    return "".join(f"\n  {fault.text}" + (f"\n    {fault.reason}" if fault.reason else "") for fault in faults)
