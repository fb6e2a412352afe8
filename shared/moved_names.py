"""The table of names that a module had in a release, and no longer has. ``shared.moved`` reads it.

Every process loads it as it starts, so it holds only strings and imports nothing.
"""

# A module, by its name of today: {a name that it had: where that is now}. The place is written
# "module:name", or just "name" if it was only renamed, or "module:" for a module itself.
# Some names were never the module's own: it imported them, and so ``import *`` gave them too.
NAMES = {
    "services.cli": {
        "log_export": "services.commands.integrity.cli:log_export",
        "log_key": "services.commands.integrity.cli:log_key",
        "log_receipt": "services.commands.integrity.cli:log_receipt",
        "log_verifier": "services.commands.integrity.cli:log_verifier",
        "log_verify": "services.commands.integrity.cli:log_verify",
    },
    "services.commands.backup.restoring": {
        "check_ready": "services.hosting.restore_marker:check_ready",
    },
    "services.commands.doctor": {
        "ATTENTION": "services.commands.doctor.check:ATTENTION",
        "BROKEN": "services.commands.doctor.check:BROKEN",
        "Check": "services.commands.doctor.check:Check",
        "OK": "services.commands.doctor.check:OK",
        "examine": "services.commands.doctor.examination:examine",
    },
    "services.hosting.embedded": {
        "THREADS": "shared.settings:WEB_THREADS",
    },
    "services.hosting.standalone": {
        "GIVES_WAY": "shared.system.priority:GIVES_WAY",
        "THREADS": "shared.settings:WEB_THREADS",
        "WEB_THREADS": "shared.settings:WEB_THREADS",
    },
    "services.intake.domain.deadlines.clocks": {
        "all_clocks": "services.intake.earlier_programs.deadlines:all_clocks",
        "c1": "services.intake.earlier_programs.deadlines:c1",
        "c10": "services.intake.earlier_programs.deadlines:c10",
        "check_fact": "services.intake.domain.deadlines.facts:check_fact",
    },
    "services.intake.domain.decision.decisions": {
        "missing_seats": "services.intake.earlier_programs.decision:missing_seats",
    },
    "services.intake.earlier_programs": {
        "missing_seats": "services.intake.earlier_programs.decision:missing_seats",
        "on_release_recalled": "services.intake.earlier_programs.family:on_release_recalled",
    },
    "services.intake.handlers.documents.naming": {
        "name_the_rest": "services.intake.earlier_data.documents:name_the_rest",
    },
    "services.intake.handlers.documents.twins": {
        "close_older_twins": "services.intake.earlier_data.documents:close_older_twins",
    },
    "services.intake.handlers.register_people": {
        "labels_of": "services.intake.register_labels:labels_of",
    },
    "services.intake.pages.requests.one_request": {
        "REASONS": "services.intake.pages.documents.document_pages:REASONS",
        "ShownUpload": "services.intake.handlers.documents.listing:ShownUpload",
    },
    "services.intake.pages.review.decision.page": {
        "CRITERIA": "services.intake.pages.review.decision.form:CRITERIA",
        "NATIONAL": "services.intake.pages.review.decision.form:NATIONAL",
        "OUTCOMES": "services.intake.pages.review.decision.form:OUTCOMES",
    },
    "services.intake.people.desk": {
        "front_desk": "services.intake.earlier_programs.people:front_desk",
    },
    "services.intake.review.handlers.decision.marks": {
        "check_the_rest": "services.intake.earlier_data.decisions:check_the_rest",
    },
    "services.intake.review.handlers.decision.signing": {
        "SIGNATURES_FORMAT": (
            "services.intake.review.handlers.decision.completing:SIGNATURES_FORMAT"
        ),
        "reason_of": "services.intake.review.handlers.decision.completing:reason_of",
    },
    "services.intake.review.handlers.family.taking_part": {
        "on_release_recalled": "services.intake.earlier_programs.family:on_release_recalled",
    },
    "services.intake.review.handlers.information_requests.answers": {
        "FOI_EXEMPTIONS": (
            "services.intake.review.handlers.information_requests.refusal_notices:FOI_EXEMPTIONS"
        ),
    },
    "services.intake.review.handlers.information_requests.requesters": {
        "announce_requests": "services.intake.earlier_data.requesters:announce_requests",
    },
    "services.intake.review.handlers.messages.answers": {
        "on_answer_checked": "services.intake.review.handlers.checked_texts:on_answer_checked",
        "on_people_listed": "services.intake.review.handlers.checked_texts:on_people_listed",
        "on_secrets_changed": "services.intake.review.handlers.checked_texts:on_secrets_changed",
    },
    "services.intake.review.handlers.overview.case_page": {
        "documents_of": "services.intake.handlers.documents.listing:documents_of",
    },
    "services.notification.domain.templates": {
        "reason_of": "services.notification.domain.failure_reasons:reason_of",
    },
    "services.notification.handlers.references": {
        "seal_stored_references": (
            "services.notification.earlier_data.references:seal_stored_references"
        ),
    },
    "services.notification.pack.pack_content": {
        "signature_ids": "services.notification.pack.pack_parts:signature_ids",
    },
    "services.notification.web.pack_pages": {
        "of_case": "get_case_target",
    },
    "services.redaction.chronology.strays": {
        "strays": "services.redaction.earlier_programs.chronology:strays",
    },
    "services.redaction.chronology.when": {
        "MONTHS": "shared.text.date_names:LOWER_MONTHS",
        "WELSH_MONTHS": "shared.text.date_names:WELSH_MONTHS",
        "full_year": "shared.text.dates:full_year",
        "month_number": "shared.text.date_names:month_number",
        "strip_remarks": "services.redaction.earlier_programs.reader_notes:strip_remarks",
        "unicodedata": "unicodedata:",
    },
    "services.redaction.detectors": {
        "DEFAULT": "services.redaction.detectors.base:DEFAULT",
        "Detector": "services.redaction.detectors.base:Detector",
        "detect": "services.redaction.detectors.base:detect",
        "spans_to_json": "services.redaction.detectors.base:spans_to_json",
    },
    "services.redaction.detectors.ner.words": {
        "WORD": "shared.text.words:LETTER_WORD",
        "fold_word": "shared.text.folding:fold_word",
    },
    "services.redaction.detectors.registered.name_ends": {
        "cut_at_line_ends": "services.redaction.earlier_programs.names:cut_at_line_ends",
    },
    "services.redaction.detectors.structured.dates.date_parser": {
        "SPELLED": "shared.text.numbers:ORDINAL",
    },
    "services.redaction.detectors.structured.identifiers.illegible": {
        "Kind": "AnnouncedKind",
    },
    "services.redaction.detectors.structured.identifiers.labelled_values": {
        "C": "Category",
    },
    "services.redaction.detectors.structured.identifiers.same_numbers": {
        "Place": "PossibleNumber",
    },
    "services.redaction.detectors.structured.identifiers.shapes": {
        "C": "Category",
        "Place": "ShapeMatch",
        "Row": "ShapeRow",
        "in_postcode_area": "shared.text.identifiers:in_postcode_area",
    },
    "services.redaction.detectors.text.folding": {
        "Folded": "shared.text.folding:Folded",
    },
    "services.redaction.domain.case_table.terms": {
        "make_named_term": "services.redaction.earlier_programs.names:make_named_term",
        "normal": "services.redaction.domain.names.labels:normal",
    },
    "services.redaction.domain.copies.comparison": {
        "merged": "merge_ranges",
    },
    "services.redaction.domain.dates.parsing": {
        "MONTHS": "shared.text.date_names:LOWER_MONTHS",
        "ORDINAL_WORDS": "shared.text.numbers:ORDINAL_WORDS",
        "PartialDate": "shared.text.dates:PartialDate",
        "WELSH_MONTHS": "shared.text.date_names:WELSH_MONTHS",
        "full_year": "shared.text.dates:full_year",
        "month_number": "shared.text.date_names:month_number",
        "parse_date": "shared.text.date_lists:parse_date",
    },
    "services.redaction.domain.detection.page_remarks": {
        "REMARK": "services.redaction.earlier_programs.reader_notes:REMARK",
    },
    "services.redaction.domain.marks.decisions": {
        "Covered": "services.redaction.domain.ranges:Covered",
        "bisect_left": "bisect:bisect_left",
        "bisect_right": "bisect:bisect_right",
        "whole_words": "services.redaction.earlier_programs.case_decisions:whole_words",
    },
    "services.redaction.domain.papers.date_marks": {
        "is_kept_by_rule": "services.redaction.domain.marks.decisions:is_kept_by_rule",
        "start_paper_dates": "services.redaction.earlier_programs.marks:start_paper_dates",
    },
    "services.redaction.domain.reading.reader_notes": {
        "find_notes": "services.redaction.earlier_programs.reader_notes:find_notes",
        "strip_notes": "services.redaction.earlier_programs.reader_notes:strip_notes",
    },
    "services.redaction.domain.recipients.policy": {
        "age_band": "services.redaction.domain.dates.age_labels:age_band",
        "days_from": "services.redaction.domain.dates.date_labels:days_from",
        "month_and_year": "services.redaction.domain.dates.date_labels:month_and_year",
        "no_longer_kept": "services.redaction.earlier_programs.outdated_copies:no_longer_kept",
        "read_dates": "shared.text.date_lists:read_dates",
        "replace": "dataclasses:replace",
    },
    "services.redaction.domain.records": {
        "RECORDS": "services.redaction.domain.schema:RECORDS",
    },
    "services.redaction.domain.repeats.likeness": {
        "likeness": "services.redaction.earlier_programs.repeats:likeness",
    },
    "services.redaction.earlier_programs": {
        "Cells": "services.redaction.earlier_programs.fixed_width_tables:Cells",
        "SHORTER": "services.redaction.earlier_programs.short_labels:SHORTER",
        "SharedFile": "services.redaction.earlier_programs.outdated_copies:SharedFile",
        "case_labels": "services.redaction.earlier_programs.names:case_labels",
        "choose_title": "services.redaction.earlier_programs.copies:choose_title",
        "clipped": "services.redaction.earlier_programs.short_labels:clipped",
        "close_copies": "services.redaction.earlier_programs.outdated_copies:close_copies",
        "cut_at_line_ends": "services.redaction.earlier_programs.names:cut_at_line_ends",
        "cuts_astray": "services.redaction.earlier_programs.proof:cuts_astray",
        "decide_label": "services.redaction.earlier_programs.marks:decide_label",
        "decide_value": "services.redaction.earlier_programs.marks:decide_value",
        "find_notes": "services.redaction.earlier_programs.reader_notes:find_notes",
        "initials": "services.redaction.earlier_programs.short_labels:initials",
        "join_wrapped_lines": "services.redaction.earlier_programs.passages:join_wrapped_lines",
        "judge_paragraphs": "services.redaction.earlier_programs.passages:judge_paragraphs",
        "labelled_otherwise": (
            "services.redaction.earlier_programs.outdated_copies:labelled_otherwise"
        ),
        "list_by_paragraph": "services.redaction.earlier_programs.passages:list_by_paragraph",
        "list_tables": "services.redaction.earlier_programs.fixed_width_tables:list_tables",
        "make_named_term": "services.redaction.earlier_programs.names:make_named_term",
        "meant_for": "services.redaction.earlier_programs.approving:meant_for",
        "merged_down": "services.redaction.earlier_programs.spreadsheets:merged_down",
        "plain_number": "services.redaction.earlier_programs.spreadsheets:plain_number",
        "progress_of": "services.redaction.earlier_programs.approving:progress_of",
        "read_scan": "services.redaction.earlier_programs.page_reading:read_scan",
        "remember": "services.redaction.earlier_programs.case_decisions:remember",
        "remember_words": "services.redaction.earlier_programs.case_decisions:remember_words",
        "remembered": "services.redaction.earlier_programs.approving:remembered",
        "selected_words": "services.redaction.earlier_programs.case_decisions:selected_words",
        "share_page_cache": "services.redaction.earlier_programs.copies:share_page_cache",
        "shared_files": "services.redaction.earlier_programs.outdated_copies:shared_files",
        "shorten": "services.redaction.earlier_programs.short_labels:shorten",
        "showing_more": "services.redaction.earlier_programs.outdated_copies:showing_more",
        "split_block": "services.redaction.earlier_programs.passages:split_block",
        "strip_notes": "services.redaction.earlier_programs.reader_notes:strip_notes",
        "strip_remarks": "services.redaction.earlier_programs.reader_notes:strip_remarks",
        "whole_words": "services.redaction.earlier_programs.case_decisions:whole_words",
        "with_turned": "services.redaction.earlier_programs.turned_words:with_turned",
        "withdraw_for_approval": (
            "services.redaction.earlier_programs.outdated_copies:withdraw_for_approval"
        ),
        "withdraw_outdated": (
            "services.redaction.earlier_programs.outdated_copies:withdraw_outdated"
        ),
        "withdraw_unasked": "services.redaction.earlier_programs.outdated_copies:withdraw_unasked",
    },
    "services.redaction.editions.pages.drawing.chips": {
        "SHORTER": "services.redaction.earlier_programs.short_labels:SHORTER",
        "clipped": "services.redaction.earlier_programs.short_labels:clipped",
        "initials": "services.redaction.earlier_programs.short_labels:initials",
        "shorten": "services.redaction.earlier_programs.short_labels:shorten",
    },
    "services.redaction.editions.pages.drawing.pixels": {
        "DARK_GROUND": "services.redaction.imaging.pixels:DARK_GROUND",
        "above": "services.redaction.imaging.pixels:above",
        "below": "services.redaction.imaging.pixels:below",
        "closed": "services.redaction.imaging.pixels:closed",
        "dark_on_light": "services.redaction.imaging.pixels:dark_on_light",
        "ground_of": "services.redaction.imaging.pixels:ground_of",
        "grown": "services.redaction.imaging.pixels:grown",
        "ink": "services.redaction.earlier_programs.drawing:ink",
        "opened": "services.redaction.imaging.pixels:opened",
        "shades_around": "services.redaction.imaging.pixels:shades_around",
    },
    "services.redaction.editions.pages.lines.strip_places": {
        "rise": "services.redaction.earlier_programs.drawing:rise",
    },
    "services.redaction.editions.pages.painted.strips": {
        "SHORTER": "services.redaction.earlier_programs.short_labels:SHORTER",
        "clipped": "services.redaction.earlier_programs.short_labels:clipped",
        "initials": "services.redaction.earlier_programs.short_labels:initials",
        "shorten": "services.redaction.earlier_programs.short_labels:shorten",
    },
    "services.redaction.editions.typeset.fixed_width.finding": {
        "Cells": "services.redaction.earlier_programs.fixed_width_tables:Cells",
        "list_tables": "services.redaction.earlier_programs.fixed_width_tables:list_tables",
    },
    "services.redaction.engine.copies.page_cache": {
        "Hashable": "collections.abc:Hashable",
        "WeakValueDictionary": "weakref:WeakValueDictionary",
        "share_page_cache": "services.redaction.earlier_programs.copies:share_page_cache",
    },
    "services.redaction.engine.copies.pipeline": {
        "WITNESS_BYTES": "services.redaction.engine.proving.witness:WITNESS_BYTES",
    },
    "services.redaction.engine.passages.repeated_sentences": {
        "hash_sentences": "services.redaction.earlier_programs.repeats:hash_sentences",
    },
    "services.redaction.engine.passages.reported_speech": {
        "split_sentences": "services.redaction.earlier_programs.passages:split_block",
    },
    "services.redaction.engine.proving.paper_wording": {
        "list_wording": "services.redaction.earlier_programs.proof:list_wording",
    },
    "services.redaction.engine.recipients.paragraphs": {
        "judge_paragraphs": "services.redaction.earlier_programs.passages:judge_paragraphs",
    },
    "services.redaction.engine.withholding.secret_matching": {
        "join_wrapped_lines": "services.redaction.earlier_programs.passages:join_wrapped_lines",
        "list_sentences": "shared.text.sentences:split_sentences",
    },
    "services.redaction.handlers.approving.board.work_queue": {
        "progress_of": "services.redaction.earlier_programs.approving:progress_of",
    },
    "services.redaction.handlers.approving.passages.unasked_copies": {
        "announce_older_cases": (
            "services.redaction.earlier_data.unasked_copies:announce_older_cases"
        ),
        "name_unasked_copies": "services.redaction.earlier_data.unasked_copies:name_unasked_copies",
    },
    "services.redaction.handlers.approving.questions.clearance": {
        "Place": "services.redaction.handlers.approving.questions.disagreements:Place",
    },
    "services.redaction.handlers.approving.second_reading": {
        "remembered": "services.redaction.earlier_programs.approving:remembered",
    },
    "services.redaction.handlers.building.editions": {
        "case_labels": "services.redaction.earlier_programs.names:case_labels",
        "current_items": "services.redaction.handlers.documents.reviews:current_items",
        "preview_file": "services.redaction.earlier_programs.copies:preview_file",
        "reconcile_case": "services.redaction.earlier_programs.case_rules:reconcile_case",
    },
    "services.redaction.handlers.deciding.copies.file_titles": {
        "choose_title": "services.redaction.earlier_programs.copies:choose_title",
    },
    "services.redaction.handlers.deciding.marks.proposals": {
        "decide": "services.redaction.earlier_programs.marks:decide",
        "decide_label": "services.redaction.earlier_programs.marks:decide_label",
        "decide_value": "services.redaction.earlier_programs.marks:decide_value",
    },
    "services.redaction.handlers.deciding.marks.term_decisions": {
        "AudienceKind": "shared.domain.copies.audience:AudienceKind",
        "Edition": "services.redaction.domain.records:Edition",
        "LIVE": "services.redaction.handlers.documents.copies.withdrawals:LIVE",
        "end_outdated_keeps": (
            "services.redaction.handlers.rules.case_table.following:end_outdated_keeps"
        ),
        "follow_decisions": "services.redaction.earlier_programs.case_rules:follow_decisions",
        "follow_if_undecided": "services.redaction.earlier_programs.case_rules:follow_if_undecided",
        "has_decisions": "services.redaction.earlier_programs.case_rules:has_decisions",
        "list_kept_marks": "services.redaction.handlers.rules.case_rules:list_kept_marks",
        "load_decisions": "services.redaction.handlers.rules.case_table.word_rules:load_decisions",
        "withdraw_for_approval": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_for_approval"
        ),
        "withdraw_unasked": "services.redaction.earlier_programs.outdated_copies:withdraw_unasked",
    },
    "services.redaction.handlers.deciding.withholding.passages": {
        "Edition": "services.redaction.domain.records:Edition",
        "LIVE": "services.redaction.handlers.documents.copies.withdrawals:LIVE",
        "announce_wanted": (
            "services.redaction.handlers.documents.copies.withdrawals:announce_wanted"
        ),
        "carried_passages": (
            "services.redaction.handlers.reading.versions.carried_passages:carried_passages"
        ),
        "reconcile_case": "services.redaction.earlier_programs.case_rules:reconcile_case",
        "withdraw_edition": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_edition"
        ),
        "withdraw_for_approval": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_for_approval"
        ),
        "withheld_from": "services.redaction.handlers.documents.withheld_passages:withheld_from",
        "withheld_hash": "services.redaction.handlers.documents.withheld_passages:withheld_hash",
    },
    "services.redaction.handlers.documents.copies.withdrawals": {
        "Audience": "shared.domain.copies.audience:Audience",
        "AudienceKind": "shared.domain.copies.audience:AudienceKind",
        "Category": "services.redaction.domain.spans:Category",
        "DateStyle": "services.redaction.domain.register.entries:DateStyle",
        "Item": "services.redaction.domain.records:Item",
        "Proposal": "services.redaction.domain.records:Proposal",
        "ProposalState": "services.redaction.domain.records:ProposalState",
        "apply_to_file": (
            "services.redaction.handlers.documents.recipients.record_dates:apply_to_file"
        ),
        "cache": "functools:cache",
        "date_style": "services.redaction.domain.recipients.policy:date_style",
        "follow_entry": "services.redaction.domain.copies.boxes:follow_entry",
        "no_longer_kept": "services.redaction.earlier_programs.outdated_copies:no_longer_kept",
        "outdates_dates": "services.redaction.domain.recipients.policy:outdates_dates",
        "partial": "functools:partial",
        "showing_more": "services.redaction.earlier_programs.outdated_copies:showing_more",
        "withdraw_for_approval": (
            "services.redaction.earlier_programs.outdated_copies:withdraw_for_approval"
        ),
        "withdraw_outdated": (
            "services.redaction.earlier_programs.outdated_copies:withdraw_outdated"
        ),
    },
    "services.redaction.handlers.documents.reviews": {
        "Event": "shared.contracts.envelope:Event",
        "ReviewState": "services.redaction.domain.records:ReviewState",
        "announce_names": "services.redaction.handlers.rules.found_names:announce_names",
        "on_document_replaced": (
            "services.redaction.handlers.reading.versions.ended_versions:on_document_replaced"
        ),
        "on_document_withdrawn": (
            "services.redaction.handlers.reading.versions.ended_versions:on_document_withdrawn"
        ),
        "on_membership_granted": (
            "services.redaction.handlers.approving.board.waiting_work:on_membership_granted"
        ),
        "reopen_twins": "services.redaction.handlers.rules.repeats.checked_pages:reopen_twins",
        "replace": "dataclasses:replace",
        "supersede": "services.redaction.handlers.reading.versions.ended_versions:supersede",
        "withdraw_editions": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_editions"
        ),
    },
    "services.redaction.handlers.reading.open_files": {
        "T": "services.redaction.cache:T",
    },
    "services.redaction.earlier_data.outdated_copies": {
        "Audience": "shared.domain.copies.audience:Audience",
        "Proposal": "services.redaction.domain.records:Proposal",
        "ProposalState": "services.redaction.domain.records:ProposalState",
        "concerns": "services.redaction.domain.withholding.withheld:concerns",
        "reconcile_case": "services.redaction.earlier_programs.case_rules:reconcile_case",
        "shows_unexplained_value": (
            "services.redaction.handlers.documents.second_reading.kept_values:shows_unexplained_value"
        ),
        "withdraw_for_approval": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_for_approval"
        ),
        "withdraw_showing_more": (
            "services.redaction.earlier_programs.case_rules:withdraw_showing_more"
        ),
    },
    "services.redaction.handlers.reading.readings": {
        "ByHand": "services.redaction.handlers.reading.versions.version_before:ByHand",
        "MAX_DEPTH": "services.redaction.handlers.reading.file_tree:MAX_DEPTH",
        "MAX_ITEMS": "services.redaction.handlers.reading.file_tree:MAX_ITEMS",
        "READERS": "services.redaction.handlers.reading.file_tree:READERS",
        "TABLE_ENDINGS": "services.redaction.handlers.reading.file_tree:TABLE_ENDINGS",
        "add_findings": "services.redaction.handlers.reading.detection.proposing:add_findings",
        "item_print": "services.redaction.handlers.reading.detection.proposing:item_print",
        "propose": "services.redaction.handlers.reading.detection.proposing:propose",
    },
    "services.redaction.handlers.reading.register.registers": {
        "LABELS": "services.redaction.handlers.documents.labels:LABELS",
        "labelled_otherwise": (
            "services.redaction.earlier_programs.outdated_copies:labelled_otherwise"
        ),
        "linked_part": "services.redaction.handlers.documents.register.stored_register:linked_part",
        "list_the_rest": "services.redaction.earlier_data.registers:list_the_rest",
        "open_salt": "services.redaction.handlers.documents.register.stored_register:open_salt",
        "reconcile_case": "services.redaction.earlier_programs.case_rules:reconcile_case",
        "shared_files": "services.redaction.earlier_programs.outdated_copies:shared_files",
        "withdraw_for_approval": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_for_approval"
        ),
        "withdraw_outdated": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_outdated"
        ),
    },
    "services.redaction.handlers.reading.stored_passages": {
        "hash_older_passages": "services.redaction.earlier_data.passages:hash_older_passages",
    },
    "services.redaction.handlers.rules.case_table.taken_words": {
        "load_taken": "services.redaction.earlier_programs.case_rules:load_taken",
    },
    "services.redaction.handlers.rules.copies.closing": {
        "close_copies": "services.redaction.earlier_programs.outdated_copies:close_copies",
    },
    "services.redaction.handlers.rules.found_names": {
        "Any": "typing:Any",
        "Iterator": "collections.abc:Iterator",
        "announce_reopened": "services.redaction.earlier_programs.case_rules:announce_reopened",
    },
    "services.redaction.handlers.rules.names.search": {
        "Corrupt": "shared.domain.errors:Corrupt",
        "Iterator": "collections.abc:Iterator",
        "contextmanager": "contextlib:contextmanager",
        "fold_word": "services.redaction.detectors.ner.words:fold_word",
        "ignore_destroyed_key": "shared.sealed.sealed_text:ignore_destroyed_key",
        "itemgetter": "operator:itemgetter",
        "on_names_changed": "services.redaction.earlier_programs.case_rules:on_names_changed",
        "spread_and_follow": "services.redaction.earlier_programs.case_rules:spread_and_follow",
        "spread_names": "services.redaction.earlier_programs.case_rules:spread_names",
    },
    "services.redaction.handlers.rules.reconciling": {
        "catch_up": "services.redaction.handlers.rules.catching_up:catch_up",
        "catch_up_passages": "services.redaction.handlers.rules.catching_up:catch_up_passages",
        "open_rules": "services.redaction.handlers.rules.catching_up:open_rules",
        "reconcile_case": "services.redaction.earlier_programs.case_rules:reconcile_case",
    },
    "services.redaction.handlers.rules.role_changes": {
        "note_roles": "services.redaction.earlier_programs.case_rules:note_roles",
    },
    "services.redaction.handlers.rules.withholding.case_secrets": {
        "SEARCHER": "services.redaction.handlers.documents.case_files:SEARCHER",
        "find_in_typed_text": "services.redaction.earlier_programs.case_rules:find_in_typed_text",
        "json": "json:",
        "open_noted_text": "services.redaction.handlers.documents.case_files:open_noted_text",
        "open_secret_finder": "services.redaction.earlier_programs.case_rules:open_secret_finder",
        "refuse_secret_labels": (
            "services.redaction.handlers.deciding.names.typed_labels:refuse_secret_labels"
        ),
        "seal_wordings": "services.redaction.earlier_programs.case_rules:seal_wordings",
    },
    "services.redaction.handlers.rules.withholding.secret_origins": {
        "CaseDecision": "services.redaction.domain.marks.workbench_records:CaseDecision",
        "Item": "services.redaction.domain.records:Item",
        "ReviewState": "services.redaction.domain.records:ReviewState",
        "UnitOfWorkFactory": "shared.ports.unit_of_work:UnitOfWorkFactory",
        "announce_older_secrets": "services.redaction.earlier_data.passages:announce_older_secrets",
        "list_secrets": "services.redaction.earlier_programs.case_rules:list_secrets",
    },
    "services.redaction.handlers.rules.withholding.secret_search": {
        "Audience": "shared.domain.copies.audience:Audience",
        "Edition": "services.redaction.domain.records:Edition",
        "LIVE": "services.redaction.handlers.documents.copies.withdrawals:LIVE",
        "apply_secrets": "services.redaction.earlier_programs.case_rules:apply_secrets",
        "concerns": "services.redaction.domain.withholding.withheld:concerns",
        "find_files": "services.redaction.handlers.documents.case_files:find_files",
        "is_as_approved": (
            "services.redaction.handlers.documents.second_reading.decision_hashes:is_as_approved"
        ),
        "list_files": "services.redaction.handlers.documents.case_files:list_files",
        "on_secrets_changed": "services.redaction.earlier_programs.case_rules:on_secrets_changed",
        "withdraw_for_approval": (
            "services.redaction.handlers.documents.copies.withdrawals:withdraw_for_approval"
        ),
    },
    "services.redaction.imaging.pixels": {
        "ink": "services.redaction.earlier_programs.drawing:ink",
    },
    "services.redaction.proof.recognition.morphology": {
        "Blot": "Component",
        "Callable": "collections.abc:Callable",
        "ImageChops": "PIL.ImageChops:",
        "ImageDraw": "PIL.ImageDraw:",
        "ImageFilter": "PIL.ImageFilter:",
        "blots": "connected_components",
        "filled": "closing",
        "grown": "dilate",
        "re": "re:",
        "solid": "opening",
        "worn": "erode",
    },
    "services.redaction.proof.recognition.rotated_and_faint": {
        "cuts_astray": "services.redaction.earlier_programs.proof:cuts_astray",
    },
    "services.redaction.proof.typeset.wording": {
        "lacks_words": "services.redaction.earlier_programs.proof:lacks_words",
    },
    "services.redaction.readers.base.flowing": {
        "Line": "Paragraph",
    },
    "services.redaction.readers.office.cell_formats.cell_values": {
        "plain_number": "services.redaction.earlier_programs.spreadsheets:plain_number",
    },
    "services.redaction.readers.office.spreadsheets.parts": {
        "merged_down": "services.redaction.earlier_programs.spreadsheets:merged_down",
    },
    "services.redaction.readers.office.word.body": {
        "DRAWING": "shared.office.word_text:DRAWING",
        "Line": "Paragraph",
    },
    "services.redaction.readers.office.word.document": {
        "chart_texts": "services.redaction.readers.office.charts:chart_texts",
    },
    "services.redaction.readers.pdfs.marks.tick_boxes": {
        "with_ticks": "services.redaction.earlier_programs.page_reading:with_ticks",
    },
    "services.redaction.readers.recognition.scans.page": {
        "read_scan": "services.redaction.earlier_programs.page_reading:read_scan",
    },
    "services.redaction.web.api": {
        "AddStrangerSchema": "services.redaction.web.names.strangers_api:AddStrangerSchema",
        "AnswerSchema": "services.redaction.web.second_reading.approval_api:AnswerSchema",
        "AnswersSchema": "services.redaction.web.second_reading.approval_api:AnswersSchema",
        "ApproveSchema": "services.redaction.web.second_reading.approval_api:ApproveSchema",
        "ApprovedSchema": "services.redaction.web.second_reading.approval_api:ApprovedSchema",
        "AudiencesSchema": "services.redaction.web.second_reading.approval_api:AudiencesSchema",
        "ChangedSchema": "services.redaction.web.documents_api:ChangedSchema",
        "ClashSchema": "services.redaction.web.second_reading.approval_api:ClashSchema",
        "ClearanceSchema": "services.redaction.web.second_reading.approval_api:ClearanceSchema",
        "DecideLabelSchema": "services.redaction.web.marks.decisions_api:DecideLabelSchema",
        "DecideSchema": "services.redaction.web.marks.decisions_api:DecideSchema",
        "DecideSpotsSchema": "services.redaction.web.marks.decisions_api:DecideSpotsSchema",
        "DecideValueSchema": "services.redaction.web.marks.decisions_api:DecideValueSchema",
        "DocumentSchema": "services.redaction.web.documents_api:DocumentSchema",
        "EditionSchema": "services.redaction.web.documents_api:EditionSchema",
        "ItemSchema": "services.redaction.web.documents_api:ItemSchema",
        "PlaceSchema": "services.redaction.web.second_reading.approval_api:PlaceSchema",
        "PreviewSchema": "services.redaction.web.documents_api:PreviewSchema",
        "PreviewedSchema": "services.redaction.web.documents_api:PreviewedSchema",
        "ProposalSchema": "services.redaction.web.documents_api:ProposalSchema",
        "RegisterSchema": "services.redaction.web.register.api:RegisterSchema",
        "ReviewSchema": "services.redaction.web.documents_api:ReviewSchema",
        "RiskAnswerSchema": "services.redaction.web.second_reading.approval_api:RiskAnswerSchema",
        "RiskSchema": "services.redaction.web.second_reading.approval_api:RiskSchema",
        "SpotSchema": "services.redaction.web.documents_api:SpotSchema",
        "StrangerSchema": "services.redaction.web.names.strangers_api:StrangerSchema",
        "TwoWaysSchema": "services.redaction.web.second_reading.approval_api:TwoWaysSchema",
        "VersionSchema": "services.redaction.web.register.api:VersionSchema",
        "WordsSchema": "services.redaction.web.marks.decisions_api:WordsSchema",
    },
    "services.redaction.web.marks.review": {
        "WHY": "services.redaction.handlers.deciding.marks.faults:STOPPED_BECAUSE",
    },
    "services.redaction.web.named": {
        "meant_for": "services.redaction.earlier_programs.approving:meant_for",
    },
    "services.redaction.web.passages.paragraphs": {
        "KEYS": "services.redaction.earlier_programs.screens:KEYS",
    },
    "services.redaction.web.second_reading.release": {
        "list_by_paragraph": "services.redaction.earlier_programs.passages:list_by_paragraph",
    },
    "services.redaction.web.views": {
        "BLOCKS_AT_ONCE": "services.redaction.earlier_programs.screens:BLOCKS_AT_ONCE",
    },
    "services.storage.domain.search": {
        "folded": "shared.text.folding:fold_case",
    },
    "services.storage.earlier_programs": {
        "copy_title": "services.storage.earlier_programs.reader:copy_title",
        "readable_item": "services.storage.earlier_programs.reader:readable_item",
    },
    "services.storage.handlers.reader.edition_titles": {
        "copy_title": "services.storage.earlier_programs.reader:copy_title",
    },
    "services.storage.handlers.reader.reading": {
        "advocates": "services.storage.handlers:advocates",
        "readable_item": "services.storage.earlier_programs.reader:readable_item",
    },
    "services.storage.handlers.releases.lifecycle": {
        "advocates": "services.storage.handlers:advocates",
        "recall_all": "services.storage.transparency.release_entries:recall_all",
    },
    "services.storage.web.api": {
        "MOST_LINES": "services.storage.web.audit.api:MOST_LINES",
        "keys_blueprint": "services.storage.web.maintenance.key_api:keys_blueprint",
    },
    "services.storage.web.pages": {
        "SHOWN": "services.storage.web.audit.log_pages:SHOWN",
    },
    "shared.adapters.bus.lease": {
        "Lease": "shared.records.lease:Lease",
    },
    "shared.crypto.recipient_keys": {
        "bare": "shared.earlier_programs.crypto:bare",
    },
    "shared.crypto.sealed": {
        "read_key_id": "shared.earlier_programs.crypto:read_key_id",
        "sealed_object_size": "shared.earlier_programs.crypto:sealed_object_size",
    },
    "shared.domain.file_types.filetypes": {
        "CSV_TOLD": "shared.domain.file_types.delimited:TOLD",
    },
    "shared.office.crossed_out": {
        "said": "shared.earlier_programs.document_text:said",
    },
    "shared.pdf.typesetting": {
        "fonts": "bundled_fonts",
    },
    "shared.ports.retry": {
        "RACES": "COMMIT_RACES",
        "lasting": "commit_with_retry",
    },
    "shared.ports.unit_of_work": {
        "RACES": "shared.ports.retry:DEFAULT_RACES",
        "after_races": "shared.ports.retry:retry_transaction",
    },
    "shared.reader.merged_cells": {
        "align_rows": "shared.earlier_programs.document_text:align_rows",
    },
    "shared.text.identifiers": {
        "asn": "passes_asn_check",
        "cro": "passes_cro_check",
        "digits": "_keep_digits",
        "iban": "passes_iban_check",
        "luhn": "passes_luhn_check",
        "nhs": "passes_nhs_check",
        "nino": "passes_nino_check",
        "pnc": "passes_pnc_check",
        "uln": "passes_uln_check",
        "upn": "passes_upn_check",
    },
}
