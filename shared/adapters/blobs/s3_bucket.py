"""What a bucket is set to do by itself: keep versions, lock new objects, expire old ones."""

from dataclasses import dataclass
from http import HTTPStatus
from xml.etree.ElementTree import Element, fromstring

from minio import Minio
from minio.error import S3Error

from shared.adapters.blobs.s3_client import store_errors
from shared.domain.errors import Refused

_NOT_SET = (HTTPStatus.NOT_FOUND, HTTPStatus.METHOD_NOT_ALLOWED, HTTPStatus.NOT_IMPLEMENTED)
"""By status, because each store has codes of its own for a setting that is not there."""


@dataclass(frozen=True, slots=True)
class Lifecycle:
    """What the rules that are on do below a prefix: the first two to all, the last to any."""

    aborts_unfinished: bool
    old_version_days: int | None
    expires_current: bool

    @property
    def expires_old_versions(self) -> bool:
        """Whether every old version goes in the end."""
        return self.old_version_days is not None


class BucketSettings:
    """Read from the store at each call.

    Raises Refused ``bucket-settings`` without the right to read one, and Unavailable.
    """

    def __init__(self, client: Minio, bucket: str) -> None:
        self._client, self._bucket = client, bucket

    def default_retention(self) -> str:
        """The lock of each new object, as "compliance mode for 30 days"; empty for none."""
        default = self._read("object-lock", "s3:GetBucketObjectLockConfiguration")
        mode = default.findtext(".//{*}DefaultRetention/{*}Mode", "").lower()
        for unit in ("Day", "Year"):
            count = default.findtext(f".//{{*}}DefaultRetention/{{*}}{unit}s", "0")
            if mode and count != "0":
                return f"{mode} mode for {count} {unit.lower()}{'' if count == '1' else 's'}"
        return ""

    def retention_days(self) -> int:
        """For how many days each new object is locked at most; 0 for not at all."""
        default = self._read("object-lock", "s3:GetBucketObjectLockConfiguration")
        days, years = (
            int(default.findtext(f".//{{*}}DefaultRetention/{{*}}{unit}") or 0)
            for unit in ("Days", "Years")
        )
        return days + 366 * years

    def keeps_versions(self) -> bool:
        """Whether versioning is on, or was: a bucket keeps what it has when it is suspended."""
        return bool(self._read("versioning", "s3:GetBucketVersioning").findtext("{*}Status"))

    def lifecycle(self, prefix: str) -> Lifecycle:
        """The lifecycle rules as they bear on objects below ``prefix``, which have no tags."""
        rules = [
            rule
            for rule in self._read("lifecycle", "s3:GetLifecycleConfiguration").findall("{*}Rule")
            if rule.findtext("{*}Status") == "Enabled" and not _has(rule, "Tag")
        ]
        for_all = [
            rule
            for rule in rules
            if prefix.startswith(_prefix(rule))
            and not _has(rule, "ObjectSizeGreaterThan", "ObjectSizeLessThan")
        ]
        for_any = [
            rule
            for rule in rules
            if prefix.startswith(_prefix(rule)) or _prefix(rule).startswith(prefix)
        ]
        return Lifecycle(
            aborts_unfinished=any(_has(one, "AbortIncompleteMultipartUpload") for one in for_all),
            old_version_days=min(
                (
                    int(days)
                    for rule in for_all
                    if (days := rule.findtext("{*}NoncurrentVersionExpiration/{*}NoncurrentDays"))
                    and not _has(rule, "NewerNoncurrentVersions")  # a deleted blob has only one
                ),
                default=None,
            ),
            expires_current=any(
                _has(one, "Expiration/{*}Days", "Expiration/{*}Date") for one in for_any
            ),
        )

    def _read(self, name: str, right: str) -> Element:
        """One setting's document. The client's own reader fails on a lifecycle rule with an id."""
        with store_errors():
            try:
                answer = self._client._execute("GET", self._bucket, query_params={name: ""})  # noqa: SLF001
            except S3Error as error:
                if error.response.status in _NOT_SET and error.code != "NoSuchBucket":
                    return Element("NotSet")
                if error.code == "AccessDenied":
                    raise Refused("bucket-settings", f"The right {right} is lacking.") from error
                raise
            return fromstring(answer.data)  # noqa: S314 - as the client reads every answer


def _has(rule: Element, *names: str) -> bool:
    return any(rule.find(f".//{{*}}{name}") is not None for name in names)


def _prefix(rule: Element) -> str:
    return rule.findtext(".//{*}Prefix", "")
