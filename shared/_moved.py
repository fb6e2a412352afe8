"""The one table of modules and names that have moved since a release. ``shared.moved`` reads it."""

# (old package, new package): its modules, as ``name`` or as ``old name>new name``.
# What lies inside a package moves with it, and a module that moved twice has two rows.
MODULES = {
    ("shared", "shared.files"): "durable zip_stream",
    ("shared", "shared.pdf"): "fonts glyphs pdf_binding script_rules typesetting",
    ("shared", "shared.ports"): "sandbox_pool",
    ("shared", "shared.records"): "chronologies lease newest restore_holds",
    ("shared", "shared.sealed"): (
        "edition_guesses edition_pictures edition_titles label_roles sealed_text"
    ),
    ("shared", "shared.system"): "cores heap priority syscalls",
    ("shared.domain", "shared.text"): "date_names",
    ("services.redaction.detectors.structured", "shared.text"): "checksums>identifiers",
    ("services.redaction.domain", "shared.text"): "date_ranges>date_lists",
    ("services.redaction.handlers.reading", "services.redaction"): "caches>_cache",
    ("services.redaction.handlers.documents", "services.redaction"): "outdated>_released",
    ("services", "services.commands"): (
        "backup demo doctor packages prepare dead_letters scrub witness "
        "first_person>add_administrator keys_cli>keys key_work>key_operations record>audit"
    ),
    ("services.commands.backup", "shared.files"): "mounts",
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
    ("services.redaction.handlers", "services.redaction.handlers.reading"): (
        "readings rereading unlocked_copies copies carrying_over ambiguous_names registers "
        "reviews open_files"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.deciding"): (
        "changes proposals case_decisions marks undo_log page_views labels relabelling renaming "
        "strangers withholding case_places case_secrets secret_origins secret_search file_titles "
        "forecast"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.approving"): (
        "approvals clearance second_reading secret_questions authorship decision_hashes "
        "work_queue deadlines withdrawals outdated text_checker title_checker answer_texts "
        "decision_texts"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.building"): (
        "editions action_dates schedules reader case_reading"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.chronology"): (
        "chronology_checks chronology_copies chronology_files chronology_filters chronology_marks "
        "chronology_views"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.documents"): (
        "by_document parsed_readings reviews"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.documents"): (
        "authorship requesters relatives withdrawals outdated decision_hashes kept_values "
        "recipients deadlines"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.documents"): (
        "labels reopenings"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.rules"): (
        "role_changes secret_origins case_secrets secret_files secret_search checked_pages "
        "case_terms"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.rules"): (
        "found_names name_search taken_words"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.reading"): (
        "outdated_copies"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.approving"): (
        "differences"
    ),
    ("services.redaction.handlers.building", "services.redaction.handlers.approving"): (
        "edition_plans action_dates picture_editions"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.rules"): (
        "file_questions secret_questions"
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
    ("services.intake.pages", "shared.web"): ("paging"),
    ("services.intake.api", "services.intake.review.api"): ("cases decisions"),
    ("services.intake.handlers", "services.intake.review.handlers"): (
        "board case_page cases clockwork>deadlines decisions signing projections"
    ),
    ("services.intake.pages", "services.intake.review.pages"): (
        "board case decision facts holidays signatories threshold"
    ),
    ("services.intake.review", "services.intake"): ("domain views"),
    ("services.intake.review", "services.intake.api"): ("api>review"),
    ("services.intake.review", "services.intake.pages"): ("pages>review"),
    ("services.intake.review.handlers", "services.intake"): ("notices"),
    ("services.intake.review.handlers", "services.intake.handlers"): (
        "breaches case_records deadlines national text_checks timings"
    ),
    ("services.intake", "services.intake.views"): ("own_requests"),
    ("services.redaction", "services.redaction.web"): (
        "api chronology_api labels_api workbench workbench_api workbench_schemas views desk pages"
    ),
    ("services.redaction", "services.redaction.commands"): ("offline>redact"),
    ("services.redaction.chronology", "services.redaction.commands"): (
        "command>merge_chronologies"
    ),
    ("services.redaction", "services.redaction.engine"): (
        "pipeline detection disputed>verifier_matches ner_model reported_speech signing "
        "verifier_process register_import"
    ),
    ("services.redaction.editions", "services.redaction.imaging"): ("rules>ruled_lines"),
    ("services.redaction.editions", "shared"): (
        "typesetter>typesetting characters>glyphs font_coverage>glyphs"
    ),
    ("services.redaction.readers", "services.redaction.readers.host"): ("client checking"),
    ("services.redaction.readers", "services.redaction.readers.emails"): (
        "mail outlook rich_text smime winmail"
    ),
    ("services.redaction.readers", "services.redaction.readers.text"): (
        "plain delimited exports web_page"
    ),
    ("services.redaction.readers", "services.redaction.readers.office"): (
        "cell_values charts controls hidden_sections libreoffice number_formats sheet_parts "
        "sheet_rows sheet_ticks slides stored_fields word_body word_document workbook"
    ),
    ("services.redaction.readers", "services.redaction.readers.images"): ("pictures heif"),
    ("services.redaction.readers", "services.redaction.readers.pdfs"): (
        "pdf pdf_answers pdf_calls pdf_clips pdf_extras pdf_file pdf_render pdf_shapes pdf_signs "
        "pdf_strings pdf_words drawn_regions font_sample second_opinion>extraction_check "
        "sight>word_visibility slanted>rotated_text struck_lines tick_boxes"
    ),
    ("services.redaction.readers", "services.redaction.readers.recognition"): (
        "background ocr ruled_tables scans skew spots>unread_regions turned_words"
    ),
    ("services.redaction.readers", "services.redaction.readers.layout"): (
        "combs>comb_fields cut_words dated_tables drawn_tables hyphens page_order page_tables "
        "page_words"
    ),
    ("services.redaction.readers", "services.redaction.readers.base"): (
        "assemble completeness warnings lines right_to_left package xml_tree crossed_out flowing "
        "raised>superscripts signs>symbol_fonts tables pictures_inside numbering turning"
    ),
    ("services.redaction.readers.base", "shared.office"): (
        "colours formatting xml_tree crossed_out superscripts symbol_fonts"
    ),
    ("services.redaction.readers.office", "shared.office"): "word_colours",
    ("services.notification", "services.notification.web"): (
        "api pages pack_pages desk case_pack notice_files"
    ),
    ("services.notification", "services.notification.pack"): (
        "pack_content pack_files pack_parts pack_pdf typesetting"
    ),
}

# A module whose name is now a package's: the module that has its names today. One that begins with
# a dot lies in that package.
PACKAGES = {
}

# Module, by its name of today: {old name: "new name" there, or "module:name" elsewhere}.
NAMES = {
    "services.redaction.domain.decisions": {"Covered": "services.redaction.domain.ranges:Covered"},
    "services.redaction.domain.records": {"RECORDS": "services.redaction.domain.schema:RECORDS"},
    "services.redaction.domain.paper_dates": {
        "is_kept_by_rule": "services.redaction.domain.decisions:is_kept_by_rule"
    },
    "services.intake.review.handlers.answers": {
        name: f"services.intake.review.handlers.checked_texts:{name}"
        for name in ("on_answer_checked", "on_people_listed", "on_secrets_changed")
    },
    "shared.text.identifiers": {
        "digits": "_keep_digits",
        "nhs": "passes_nhs_check",
        "uln": "passes_uln_check",
        "upn": "passes_upn_check",
        "nino": "passes_nino_check",
        "luhn": "passes_luhn_check",
        "iban": "passes_iban_check",
        "pnc": "passes_pnc_check",
        "cro": "passes_cro_check",
        "asn": "passes_asn_check",
    },
    "services.redaction.detectors.structured.shapes": {
        "C": "Category",
        "in_postcode_area": "shared.text.identifiers:in_postcode_area",
    },
    "services.redaction.detectors.structured.labelled": {"C": "Category"},
    "services.redaction.detectors.ner.words": {
        "WORD": "shared.text.words:LETTER_WORD",
        "fold_word": "shared.text.folding:fold_word",
    },
    "services.redaction.domain.dates": {
        "MONTHS": "shared.text.date_names:LOWER_MONTHS",
        "WELSH_MONTHS": "shared.text.date_names:WELSH_MONTHS",
        "month_number": "shared.text.date_names:month_number",
        "ORDINAL_WORDS": "shared.text.numbers:ORDINAL_WORDS",
        "PartialDate": "shared.text.dates:PartialDate",
        "full_year": "shared.text.dates:full_year",
        "parse_date": "shared.text.date_lists:parse_date",
    },
    "services.redaction.chronology.when": {
        "MONTHS": "shared.text.date_names:LOWER_MONTHS",
        "WELSH_MONTHS": "shared.text.date_names:WELSH_MONTHS",
        "month_number": "shared.text.date_names:month_number",
        "LEAP_YEAR": "shared.text.dates:LEAP_YEAR",
        "full_year": "shared.text.dates:full_year",
        "unicodedata": "shared.text.dates:unicodedata",  # `import *` gave it
    },
    "services.redaction.domain.terms": {"normal": "services.redaction.domain.labels:normal"},
    "services.redaction.detectors.structured.date_parser": {
        "SPELLED": "shared.text.numbers:ORDINAL"
    },
    "services.redaction.detectors.text.folding": {"Folded": "shared.text.folding:Folded"},
    "services.redaction.engine.reported_speech": {
        "split_sentences": "services.redaction._released:split_block"
    },
    "services.redaction.engine.secret_matching": {
        "list_sentences": "shared.text.sentences:split_sentences",
        "join_wrapped_lines": "services.redaction._released:join_wrapped_lines",
    },
    "services.storage.domain.search": {"folded": "shared.text.folding:fold_case"},
    "services.redaction.handlers.documents.reviews": {
        "replace": "dataclasses:replace",
        "Event": "shared.contracts.envelope:Event",
        "ReviewState": "services.redaction.domain.records:ReviewState",
        "on_membership_granted": (
            "services.redaction.handlers.approving.waiting_work:on_membership_granted"
        ),
    },
    "services.intake.review.handlers.information_answers": {
        "FOI_EXEMPTIONS": "services.intake.review.handlers.refusal_notices:FOI_EXEMPTIONS"
    },
    "services.intake.handlers.register_people": {
        "labels_of": "services.intake.register_labels:labels_of"
    },
    "services.redaction.detectors": {
        name: f"services.redaction.detectors.base:{name}"
        for name in "DEFAULT Detector detect spans_to_json".split()
    },
    "services.redaction.editions.pixels": {
        name: f"services.redaction.imaging.pixels:{name}"
        for name in (
            "ground_of dark_on_light shades_around ink above below opened closed grown DARK_GROUND"
        ).split()
    },
    "services.redaction.readers.office.word_body": {"DRAWING": "shared.office.word_text:DRAWING"},
    "services.redaction.readers.office.word_document": {
        "chart_texts": "services.redaction.readers.office.charts:chart_texts"
    },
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
    "services.notification.web.pack_pages": {"of_case": "get_case_target"},
    "services.redaction.domain.policy": {
        "replace": "dataclasses:replace",
        "age_band": "services.redaction.domain.age_labels:age_band",
        "days_from": "services.redaction.domain.date_labels:days_from",
        "month_and_year": "services.redaction.domain.date_labels:month_and_year",
        "read_dates": "shared.text.date_lists:read_dates",
    },
    "services.redaction.domain.comparison": {"merged": "merge_ranges"},
    "shared.pdf.typesetting": {"fonts": "bundled_fonts"},
    "shared.ports.retry": {"RACES": "COMMIT_RACES", "lasting": "commit_with_retry"},
    "shared.ports.unit_of_work": {
        "RACES": "shared.ports.retry:DEFAULT_RACES",
        "after_races": "shared.ports.retry:retry_transaction",
    },
}

# Among redaction's handlers. (module, the module that has them today): their names.
_HANDLERS = {
    ("building.editions", "documents.reviews"): "current_items",
    ("deciding.term_decisions", "released"): ("follow_decisions follow_if_undecided has_decisions"),
    ("deciding.term_decisions", "rules.case_rules"): "list_kept_marks",
    ("deciding.term_decisions", "rules.following"): "end_outdated_keeps",
    ("deciding.withholding", "documents.withheld_passages"): "withheld_from withheld_hash",
    ("deciding.withholding", "reading.carried_passages"): "carried_passages",
    ("documents.reviews", "documents.withdrawals"): "withdraw_editions",
    ("documents.reviews", "reading.ended_versions"): (
        "on_document_replaced on_document_withdrawn supersede"
    ),
    ("documents.reviews", "rules.checked_pages"): "reopen_twins",
    ("documents.reviews", "rules.found_names"): "announce_names",
    ("reading.outdated_copies", "released"): "withdraw_showing_more",
    ("reading.registers", "documents.stored_register"): "linked_part",
    ("rules.case_secrets", "deciding.typed_labels"): "refuse_secret_labels",
    ("rules.case_secrets", "documents.case_files"): "SEARCHER open_noted_text",
    ("rules.case_secrets", "released"): "find_in_typed_text open_secret_finder seal_wordings",
    ("rules.found_names", "released"): "announce_reopened",
    ("rules.name_search", "released"): "on_names_changed spread_and_follow spread_names",
    ("rules.role_changes", "released"): "note_roles",
    ("deciding.case_decisions", "rules.older_decisions"): "WORDS",
    ("rules.secret_origins", "released"): "list_secrets",
    ("rules.secret_search", "documents.case_files"): "find_files list_files",
    ("rules.secret_search", "released"): "apply_secrets on_secrets_changed",
    ("rules.taken_words", "released"): "load_taken",
}
for (_old, _new), _names in _HANDLERS.items():
    NAMES.setdefault(f"services.redaction.handlers.{_old}", {}).update(
        {name: f"services.redaction.handlers.{_new}:{name}" for name in _names.split()}
    )

# What a service no longer calls itself, by the module that had it. It is in that one's `_released`.
_UNUSED = {
    "intake.domain.decisions": "missing_seats",
    "intake.review.handlers.taking_part": "on_release_recalled",
    "redaction.chronology.when": "strip_remarks",
    "redaction.detectors.registered.name_ends": "cut_at_line_ends",
    "redaction.domain.decisions": "whole_words",
    "redaction.domain.reader_notes": "find_notes strip_notes",
    "redaction.domain.terms": "make_named_term",
    "redaction.editions.chips": "SHORTER clipped initials shorten",
    "redaction.editions.fixed_width": "Cells list_tables",
    "redaction.editions.strips": "SHORTER clipped initials shorten",
    "redaction.engine.page_cache": "share_page_cache",
    "redaction.engine.paragraphs": "judge_paragraphs",
    "redaction.handlers.approving.second_reading": "remembered",
    "redaction.handlers.approving.work_queue": "progress_of",
    "redaction.handlers.building.editions": "case_labels",
    "redaction.handlers.deciding.case_decisions": "remember_words selected_words remember",
    "redaction.handlers.deciding.file_titles": "choose_title",
    "redaction.handlers.deciding.term_decisions": "withdraw_unasked",
    "redaction.handlers.documents.withdrawals": (
        "withdraw_outdated withdraw_for_approval showing_more"
    ),
    "redaction.handlers.rules.closing": "close_copies",
    "redaction.handlers.deciding.proposals": "decide_value decide_label",
    "redaction.proof.rotated_and_faint": "cuts_astray",
    "redaction.readers.office.cell_values": "plain_number",
    "redaction.readers.office.sheet_parts": "merged_down",
    "redaction.readers.recognition.scans": "read_scan",
    "redaction.readers.recognition.turned_words": "with_turned",
    "redaction.web.pages.named": "meant_for",
    "redaction.web.pages.release": "list_by_paragraph",
    "storage.handlers.edition_titles": "copy_title",
    "storage.handlers.reading": "readable_item",
}
for _old, _names in _UNUSED.items():
    NAMES.setdefault(f"services.{_old}", {}).update(
        {name: f"services.{_old.partition('.')[0]}._released:{name}" for name in _names.split()}
    )

# `import *` from a module with moved names also gave what it imported.
_IMPORTED_NAMES = {
    "services.redaction.domain.decisions": ("bisect:bisect_left", "bisect:bisect_right"),
    "services.redaction.handlers.deciding.term_decisions": (
        "services.redaction.domain.records:Edition",
        "services.redaction.handlers.documents.withdrawals:LIVE",
        "services.redaction.handlers.documents.withdrawals:withdraw_for_approval",
        "services.redaction.handlers.rules.word_rules:load_decisions",
        "shared.domain.audience:AudienceKind",
    ),
    "services.redaction.handlers.deciding.withholding": (
        "services.redaction.domain.records:Edition",
        "services.redaction.handlers.documents.withdrawals:LIVE",
        "services.redaction.handlers.documents.withdrawals:announce_wanted",
        "services.redaction.handlers.documents.withdrawals:withdraw_edition",
        "services.redaction.handlers.documents.withdrawals:withdraw_for_approval",
    ),
    "services.redaction.handlers.documents.withdrawals": (
        "functools:cache",
        "functools:partial",
        "services.redaction.domain.boxes:follow_entry",
        "services.redaction.domain.policy:no_longer_kept",
        "services.redaction.domain.policy:outdates_dates",
        "services.redaction.domain.records:Item",
        "services.redaction.domain.records:Proposal",
        "services.redaction.domain.records:ProposalState",
        "services.redaction.domain.spans:Category",
        "services.redaction.handlers.documents._record_dates:apply_to_file",
        "shared.domain.audience:Audience",
        "shared.domain.audience:AudienceKind",
        "services.redaction.domain.policy:date_style",
        "services.redaction.domain.register:DateStyle",
    ),
    "services.redaction.handlers.reading.outdated_copies": (
        "services.redaction.domain.passages:concerns",
        "services.redaction.domain.records:Proposal",
        "services.redaction.domain.records:ProposalState",
        "services.redaction.handlers.documents.kept_values:shows_unexplained_value",
        "services.redaction.handlers.documents.withdrawals:withdraw_for_approval",
        "shared.domain.audience:Audience",
    ),
    "services.redaction.handlers.reading.registers": (
        "services.redaction._released:labelled_otherwise",
        "services.redaction._released:shared_files",
        "services.redaction.handlers.documents.withdrawals:withdraw_for_approval",
        "services.redaction.handlers.documents.withdrawals:withdraw_outdated",
    ),
    "services.redaction.handlers.rules.case_secrets": (
        "services.redaction.handlers.rules._sealed_passages:json",
    ),
    "services.redaction.handlers.rules.found_names": (
        "collections.abc:Iterator",
        "typing:Any",
    ),
    "services.redaction.handlers.rules.name_search": (
        "collections.abc:Iterator",
        "contextlib:contextmanager",
        "operator:itemgetter",
        "shared.domain.errors:Corrupt",
        "shared.sealed.sealed_text:ignore_destroyed_key",
        "services.redaction.detectors.ner.words:fold_word",
    ),
    "services.redaction.handlers.rules.secret_origins": (
        "services.redaction.domain.records:Item",
        "services.redaction.domain.records:ReviewState",
    ),
    "services.redaction.handlers.rules.secret_search": (
        "services.redaction.domain.passages:concerns",
        "services.redaction.domain.records:Edition",
        "services.redaction.handlers.documents.decision_hashes:is_as_approved",
        "services.redaction.handlers.documents.withdrawals:LIVE",
        "services.redaction.handlers.documents.withdrawals:withdraw_for_approval",
        "shared.domain.audience:Audience",
    ),
}
for _old, _homes in _IMPORTED_NAMES.items():
    NAMES[_old].update({home.partition(":")[2]: home for home in _homes})
