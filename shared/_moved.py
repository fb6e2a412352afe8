"""The one table of modules and names that have moved since a release. ``shared.moved`` reads it."""

# (old package, new package): its modules, as ``name`` or as ``old name>new name``.
# What lies inside a package moves with it.
MODULES = {
    ("services", "services.commands"): (
        "backup demo doctor packages prepare dead_letters scrub witness "
        "first_person>add_administrator keys_cli>keys key_work>key_operations record>audit"
    ),
    ("services", "services.hosting"): (
        "composition embedded identity apart>standalone watched>monitoring"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.registered"): (
        "roster>matcher forms>variants written>index numbers_held>numbers clipped>short_forms "
        "torn>soft_hyphens naming mentions beside misspelt lists"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.entities"): (
        "proper runs persons cued name_shape speakers messages smallcase smallkin initials "
        "lettered linked streets traits uneventful>prefilter name_places>name_positions "
        "rolls>name_lists recalled>repeat_mentions completed>span_extension bodies>organisations "
        "placed>places"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.quasi"): ("events relations"),
    ("services.redaction.detectors", "services.redaction.detectors.model"): (
        "learned>detector learned_features>features learned_model>weights "
        "learned_words>word_classes"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.structured"): (
        "identifiers shapes labelled contacts codes dates ages births checks>checksums "
        "unread>illegible dated>date_parser arithmetic>derived_birth_dates misread>ocr_repair "
        "misread_dates>ocr_repair_dates"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.scoring"): (
        "vocabulary names never_names context lowercase unkempt>chat_style made>compounds "
        "public>allow_list authorities>case_citations"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.text"): (
        "folding layout windows watched>keyword_index sought>multisearch again>rescan "
        "spoken>spoken_numbers alike>phonetics"
    ),
    ("services.storage", "services.storage.web"): (
        "api pages schemas downloads words desk bundles packaging public_log vault_api "
        "package_api package_pages key_desk key_pages seen_desk seen_pages scrub_pages "
        "retention_api retention_desk retention_forms retention_pages"
    ),
    ("services.storage", "services.storage.maintenance"): (
        "jobs case_work key_jobs rotation resealing scrubbing"
    ),
    ("services.storage", "services.storage.sealing"): (
        "vault objects streams case_keys custody destruction rewrapping ahead>prefetch "
        "turns>transactions"
    ),
    ("services.storage", "services.storage.transparency"): (
        "log tiles publishing witnessing export together>group_commit "
        "destroyed>destruction_certificate"
    ),
    ("services.storage", "services.storage"): ("figures>metrics"),
    ("services.intake", "services.intake"): ("figures>metrics"),
    ("services.notification", "services.notification"): ("figures>metrics"),
    ("services.redaction", "services.redaction"): ("figures>metrics"),
    ("services.redaction.proof", "services.redaction.proof"): (
        "astray>rotated_and_faint shapes>morphology shown>content_stream"
    ),
    ("services.redaction.readers", "services.redaction.readers"): (
        "leftward>right_to_left ground>background tilt>skew"
    ),
    ("shared.adapters", "shared.adapters"): ("sandbox_mould>sandbox_fork_server"),
    ("shared.observe", "shared.observe"): ("steady>log_file"),
    ("shared.runtime", "shared.runtime"): ("figures>metrics"),
    ("services.intake.handlers", "shared.ports"): ("lasting>retry"),
    ("shared.web", "shared.web"): ("again>retry"),
    ("services.intake.api", "services.intake.review.api"): ("cases decisions"),
    ("services.intake.domain", "services.intake.review.domain"): (
        "cases clocks decisions due_dates next_step standing"
    ),
    ("services.intake.handlers", "services.intake.review.handlers"): (
        "board case_page cases clockwork>deadlines decisions signing"
    ),
    ("services.intake.pages", "services.intake.review.pages"): (
        "board case decision facts holidays signatories threshold"
    ),
}

# Module, by its name of today: {old name: "new name" there, or "module:name" elsewhere}.
NAMES = {
    "services.commands.backup.restoring": {
        "check_ready": "services.hosting.restore_marker:check_ready"
    },
    "services.redaction.proof.morphology": {
        "Blot": "Component",
        "blots": "connected_components",
        "filled": "closing",
        "grown": "dilate",
        "solid": "opening",
        "worn": "erode",
    },
    "services.storage.handlers.releases": {
        "recall_all": "services.storage.transparency.release_entries:recall_all"
    },
    "shared.ports.retry": {"RACES": "COMMIT_RACES", "lasting": "commit_with_retry"},
    "shared.ports.unit_of_work": {
        "RACES": "shared.ports.retry:DEFAULT_RACES",
        "after_races": "shared.ports.retry:retry_transaction",
    },
}
