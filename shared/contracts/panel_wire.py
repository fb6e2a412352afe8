"""The one request that Lockgate sends to the Panel's receiver, as an OpenAPI webhook.

The receiver is the server here, so no route of Lockgate describes this. A test holds it against
the sender, ``shared.adapters.panel_http``, and against the reference receiver.
"""

from typing import Any

_ABOUT = """\
Lockgate sends this request to the receiver, as `PUT <LOCKGATE_PANEL_URL>/packs/<pack id>`. The \
receiver does not call Lockgate, and needs no token.

The request has no `Authorization` header. The package is signed by the partnership and encrypted \
to the Panel, so check its signature before you keep it. The same pack may come again: answer with \
the same receipt. Lockgate follows no redirects."""

_RECEIPT = {
    "type": "object",
    "description": "Canonical JSON of at most 64 KiB, signed with the receiver's Ed25519 key.",
    "required": ["fields", "format", "key", "signature"],
    "additionalProperties": False,
    "properties": {
        "fields": {
            "type": "object",
            "required": ["kind", "pack", "received_at", "sha256", "size"],
            "properties": {
                "kind": {"type": "string", "enum": ["panel-pack"]},
                "pack": {"type": "string", "description": "The pack id from the address."},
                "received_at": {"type": "string", "format": "date-time"},
                "sha256": {"type": "string", "description": "Of the package, in hexadecimal."},
                "size": {"type": "integer", "description": "Of the package, in bytes."},
            },
        },
        "format": {"type": "string", "enum": ["lockgate-receipt/1"]},
        "key": {"type": "string", "description": "The id of the key that signed it."},
        "signature": {"type": "string", "description": "64 bytes in base64."},
    },
}
_COME_AGAIN = {"description": "Lockgate sends the pack again later."}

SCHEMAS: dict[str, Any] = {"PackReceipt": _RECEIPT}
RECEIVE_PACK: dict[str, Any] = {
    "put": {
        "operationId": "receive_pack",
        "summary": "Take in a pack, and answer with a signed receipt.",
        "description": _ABOUT,
        "tags": ["panel"],
        "security": [],
        "requestBody": {
            "required": True,
            "description": "An encrypted package in the format `lockgate-package/1`.",
            "content": {
                "application/octet-stream": {"schema": {"type": "string", "format": "binary"}}
            },
        },
        "responses": {
            "200": {
                "description": "The pack is safely stored. The receipt stops the deadline's clock.",
                "content": {
                    "application/json": {"schema": {"$ref": "#/components/schemas/PackReceipt"}}
                },
            },
            "408": _COME_AGAIN,
            "425": _COME_AGAIN,
            "429": _COME_AGAIN,
            "5XX": _COME_AGAIN,
            "default": {"description": "The pack is refused, and waits for a person."},
        },
    }
}
