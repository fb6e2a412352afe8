"""The table of modules that have moved since a release. ``shared.moved`` reads it.

Every process loads it as it starts, so it holds only strings and imports nothing.
"""

# (old package, new package): its modules, as ``name`` or as ``old name>new name``.
# What lies inside a package moves with it, and a module that moved twice has two rows.
MODULES = {
    ("services", "services.commands"): (
        "backup dead_letters demo doctor first_person>add_administrator key_work>key_operations "
        "keys_cli>keys packages prepare record>audit scrub witness"
    ),
    ("services", "services.hosting"): (
        "apart>standalone composition embedded identity watched>monitoring"
    ),
    ("services.commands", "services.commands.accounts"): ("add_administrator"),
    ("services.commands", "services.commands.existing_cases"): ("bring_in"),
    ("services.commands", "services.commands.integrity"): ("audit scrub witness"),
    ("services.commands", "services.commands.stores"): ("closing_copies"),
    ("services.commands.backup", "services.commands.backup"): (
        "_opening>opening _reporting>reporting"
    ),
    ("services.commands.backup", "shared.files"): ("mounts"),
    ("services.commands.demo", "services.commands.demo"): (
        "_comparisons>comparisons _exhibits>exhibits _page>page"
    ),
    ("services.commands.demo", "services.commands.demo.stories"): (
        "_passages>passages cast client files judgement people review_story sending story "
        "whole_story"
    ),
    ("services.commands.demo", "services.commands.demo.trial"): (
        "examples trial_file>trying_a_file trial_link>link trial_pages>pages"
    ),
    ("services.commands.doctor", "services.commands.doctor"): ("_site>site"),
    ("services.commands.export", "services.commands.export"): ("_twins>twins"),
    ("services.commands.setup", "services.commands.setup"): (
        "_checks>checks _installing>installing _machine>machine _restoring>restoring"
    ),
    ("services.commands.upgrade", "services.commands.upgrade"): (
        "_building>building _command>command _going_back>going_back _progress>progress "
        "_releases>releases _replacing>replacing"
    ),
    ("services.intake", "services.intake"): ("_released>earlier_programs figures>metrics"),
    ("services.intake", "services.intake.earlier_data"): ("stored_texts"),
    ("services.intake", "services.intake.views"): ("own_requests"),
    ("services.intake.api", "services.intake.api"): ("_client_description>client_description"),
    ("services.intake.api", "services.intake.review.api"): ("cases decisions"),
    ("services.intake.domain", "services.intake.domain"): ("letters>family_letters"),
    ("services.intake.domain", "services.intake.domain.deadlines"): (
        "_history>history clocks due_dates facts information_clocks standing timings"
    ),
    ("services.intake.domain", "services.intake.domain.decision"): ("decisions signed_texts"),
    ("services.intake.domain", "services.intake.domain.documents"): ("uploads"),
    ("services.intake.domain", "services.intake.domain.rapid_review"): ("rich_text sections"),
    ("services.intake.domain", "services.intake.domain.requests"): ("letter_names"),
    ("services.intake.domain", "services.intake.domain.start"): ("earlier_steps notification_form"),
    ("services.intake.handlers", "services.intake.handlers.documents"): (
        "_held_files>held_files _moves>moves _twins>twins checking file_passwords folders listing "
        "naming receipts uploads wrong_files"
    ),
    ("services.intake.handlers", "services.intake.handlers.requests"): (
        "agency_forms awaited chronologies recipients request_details>details"
    ),
    ("services.intake.handlers", "services.intake.review.handlers"): (
        "board case_page cases clockwork>deadlines decisions projections signing"
    ),
    ("services.intake.handlers", "shared.ports"): ("lasting>retry"),
    ("services.intake.pages", "services.intake.pages"): (
        "_deadline_words>deadline_words _page_answers>page_answers"
    ),
    ("services.intake.pages", "services.intake.pages.documents"): ("file_passwords"),
    ("services.intake.pages", "services.intake.pages.requests"): (
        "agency_forms>partnership_form issuing officer_links sending typed_answers"
    ),
    ("services.intake.pages", "services.intake.review.pages"): (
        "board case decision facts holidays signatories threshold"
    ),
    ("services.intake.pages", "shared.web"): ("paging"),
    ("services.intake.pages.review", "services.intake.pages.review"): ("_record_part>record_part"),
    ("services.intake.pages.review", "services.intake.pages.review.deadlines"): ("facts holidays"),
    ("services.intake.pages.review", "services.intake.pages.review.decision"): (
        "decision_form>form decision_words>words second_reading>second_reader"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.family"): ("taking_part"),
    ("services.intake.pages.review", "services.intake.pages.review.figures"): ("charts>chart_rows"),
    ("services.intake.pages.review", "services.intake.pages.review.local_review"): (
        "report_drafts shared_texts"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.messages"): ("answers"),
    ("services.intake.pages.review", "services.intake.pages.review.national_review"): (
        "national>reviews pool"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.overview"): (
        "_status_words>status_words board case own_cases review_tasks task_list today"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.papers"): (
        "_author_lists>author_lists drafts"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.publication"): (
        "_publishing>publishing"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.start"): (
        "existing_cases notification_pack referrals taking_on threshold"
    ),
    ("services.intake.pages.review", "services.intake.pages.review.team"): ("signatories"),
    ("services.intake.people.handlers", "services.intake.earlier_data"): ("guest_upgrade>guests"),
    ("services.intake.people.handlers", "services.intake.people.handlers.account_changes"): (
        "agreements changes links overview"
    ),
    ("services.intake.people.handlers", "services.intake.people.handlers.signing_in"): (
        "sessions sign_in throttle work_accounts"
    ),
    ("services.intake.people.pages", "services.intake.people.pages"): (
        "_case_people>case_people _token_forms>token_forms"
    ),
    ("services.intake.review", "services.intake"): ("domain views"),
    ("services.intake.review", "services.intake.api"): ("api>review"),
    ("services.intake.review", "services.intake.pages"): ("pages>review"),
    ("services.intake.review.handlers", "services.intake"): ("notices"),
    ("services.intake.review.handlers", "services.intake.handlers"): (
        "breaches case_records deadlines national text_checks timings"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.correspondence"): (
        "_shown_mailings>shown_mailings dispatch"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.decision"): (
        "annexes completing decision_drafts>drafts decision_page>page decisions held_names marks "
        "pack_gaps signing"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.duplicates"): (
        "_duplicate_referrals>referrals"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.family"): ("taking_part"),
    ("services.intake.review.handlers", "services.intake.review.handlers.figures"): (
        "case_timeline deadline_calendar whole_record yearly_workbook"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.information_requests"): (
        "health_opinions information_answers>answers information_requesters>requesters "
        "refusal_notices"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.learning"): (
        "briefing own_recommendations owners"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.local_review"): (
        "commissioned fact_checks report_drafts reviewers shared_texts terms"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.messages"): (
        "agency_questions answers"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.national_review"): (
        "national_links>links national_opening>opening pool"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.overview"): (
        "board case_page progress"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.panel"): (
        "pack_hold panel_cases unsent_packs"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.papers"): (
        "_author_lists>author_lists drafts own_documents word_files"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.publication"): (
        "_questioned_copies>questioned_copies copies_clock public_files public_reviews "
        "publication_preview>preview publication_state>state"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.rapid_review"): (
        "sections_file starting_text word_draft_program word_drafts"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.start"): (
        "_brought_in_people>brought_in_people case_details cases existing_cases notification_pack "
        "opening partners reading referrals register_differences register_offer threshold"
    ),
    ("services.intake.review.handlers", "services.intake.review.handlers.team"): (
        "seating standing_team team_roles>roles"
    ),
    ("services.intake.views", "services.intake.views"): ("_changes_seen>changes_seen"),
    ("services.notification", "services.notification"): ("figures>metrics"),
    ("services.notification", "services.notification.pack"): (
        "pack_content pack_files pack_parts pack_pdf typesetting"
    ),
    ("services.notification", "services.notification.web"): (
        "api case_pack desk notice_files pack_pages pages"
    ),
    ("services.notification.handlers", "services.notification.earlier_data"): ("guest_contacts"),
    ("services.notification.web", "services.notification.web"): ("_correspondence>correspondence"),
    ("services.redaction", "services.redaction"): (
        "_cache>cache _released>earlier_programs figures>metrics"
    ),
    ("services.redaction", "services.redaction.commands"): ("offline>redact"),
    ("services.redaction", "services.redaction.engine"): (
        "detection disputed>verifier_matches ner_model pipeline register_import reported_speech "
        "signing verifier_process"
    ),
    ("services.redaction", "services.redaction.web"): (
        "api chronology_api desk labels_api pages views workbench workbench_api workbench_schemas"
    ),
    ("services.redaction.chronology", "services.redaction.commands"): (
        "command>merge_chronologies"
    ),
    ("services.redaction.commands", "services.redaction.commands"): ("_stop_message>stop_message"),
    ("services.redaction.detectors", "services.redaction.detectors"): ("tables>word_lists"),
    ("services.redaction.detectors", "services.redaction.detectors.entities"): (
        "bodies>organisations completed>span_extension cued initials lettered linked messages "
        "name_places>name_positions name_shape persons placed>places proper "
        "recalled>repeat_mentions rolls>name_lists runs smallcase smallkin speakers streets traits "
        "uneventful>prefilter"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.model"): (
        "learned>detector learned_features>features learned_model>weights "
        "learned_words>word_classes"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.quasi"): ("events relations"),
    ("services.redaction.detectors", "services.redaction.detectors.registered"): (
        "beside clipped>short_forms forms>variants lists mentions misspelt naming "
        "numbers_held>numbers roster>matcher torn>soft_hyphens written>index"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.scoring"): (
        "authorities>case_citations context lowercase made>compounds names never_names "
        "public>allow_list unkempt>chat_style vocabulary"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.structured"): (
        "ages arithmetic>derived_birth_dates births checks>checksums codes contacts "
        "dated>date_parser dates identifiers labelled misread>ocr_repair "
        "misread_dates>ocr_repair_dates shapes unread>illegible"
    ),
    ("services.redaction.detectors", "services.redaction.detectors.text"): (
        "again>rescan alike>phonetics folding layout sought>multisearch spoken>spoken_numbers "
        "watched>keyword_index windows"
    ),
    ("services.redaction.detectors.cells", "services.redaction.detectors.cells"): (
        "_kinds>kinds _values>values"
    ),
    ("services.redaction.detectors.entities", "services.redaction.detectors.entities.names"): (
        "cued initials lettered linked name_lists>lists name_positions>positions name_shape>shape "
        "persons speakers"
    ),
    ("services.redaction.detectors.entities", "services.redaction.detectors.entities.places"): (
        "named_homes organisations streets"
    ),
    (
        "services.redaction.detectors.entities",
        "services.redaction.detectors.entities.small_letters",
    ): ("messages small_surnames smallcase smallkin"),
    ("services.redaction.detectors.ner", "services.redaction.detectors.ner"): (
        "_codes>codes _guess_ends>guess_ends _judging>judging"
    ),
    ("services.redaction.detectors.people", "services.redaction.detectors.people"): (
        "_name_fields>name_fields _row_posts>row_posts"
    ),
    ("services.redaction.detectors.scoring", "services.redaction.detectors.scoring"): (
        "_known_names>known_names"
    ),
    ("services.redaction.detectors.structured", "services.redaction.detectors.structured.dates"): (
        "ages>age_phrases birth_cues births births_after_names date_parser derived_birth_dates "
        "nominals plain_facts"
    ),
    (
        "services.redaction.detectors.structured",
        "services.redaction.detectors.structured.identifiers",
    ): (
        "_same_numbers>same_numbers codes contacts>contact_details decimals illegible "
        "labelled>labelled_values links shapes"
    ),
    ("services.redaction.detectors.structured", "shared.text"): ("checksums>identifiers"),
    ("services.redaction.detectors.text", "services.redaction.detectors.text"): ("_gaps>gaps"),
    ("services.redaction.domain", "services.redaction.domain"): ("_closed_items>closed_items"),
    ("services.redaction.domain", "services.redaction.domain.case_table"): ("hidden_words terms"),
    ("services.redaction.domain", "services.redaction.domain.copies"): (
        "_approved_copies>approved _copy_comparison>closing _same_person>same_person boxes "
        "comparison file_titles guesses page_changes taken_out"
    ),
    ("services.redaction.domain", "services.redaction.domain.dates"): (
        "_mirrored_births>birth_dates age_labels birth_dates date_labels"
    ),
    ("services.redaction.domain", "services.redaction.domain.detection"): (
        "found_names overlap page_remarks sender_marks"
    ),
    ("services.redaction.domain", "services.redaction.domain.marks"): (
        "_unasked>unasked decisions groups pictures regions term_records workbench_records"
    ),
    ("services.redaction.domain", "services.redaction.domain.names"): (
        "labels name_forms person_labels spellings strangers uncertain_labels"
    ),
    ("services.redaction.domain", "services.redaction.domain.papers"): (
        "_paper_days>days _paper_questions>questions _paper_records>records _paper_wording>wording "
        "action_dates authorship paper_dates>date_marks"
    ),
    ("services.redaction.domain", "services.redaction.domain.passages"): (
        "_carried_choices>carried_choices _joined_blocks>joined_blocks _outlines>outlines "
        "_record_passages>record_passages _secret_part>secret_part "
        "_selection_records>selection_records _selections>selections"
    ),
    ("services.redaction.domain", "services.redaction.domain.reading"): (
        "_margins>margins _typed_page>typed_page anchored comment_pointers crossed_out formatting "
        "pagination parts reader_notes reading_json>serialising recognised senders_words sheets"
    ),
    ("services.redaction.domain", "services.redaction.domain.recipients"): (
        "case_reading policy role_records"
    ),
    ("services.redaction.domain", "services.redaction.domain.register"): (
        "generic>generic_words kinship linked roles typed>typed_values"
    ),
    ("services.redaction.domain", "services.redaction.domain.register_changes"): (
        "register_merge>merge register_rows>rows"
    ),
    ("services.redaction.domain", "services.redaction.domain.repeats"): (
        "carried_decisions checked_pages likeness word_columns word_marks"
    ),
    ("services.redaction.domain", "services.redaction.domain.second_reading"): (
        "file_sentences residual"
    ),
    ("services.redaction.domain", "services.redaction.domain.typed_text"): (
        "passed_words signed_texts"
    ),
    ("services.redaction.domain", "services.redaction.domain.withholding"): (
        "_passage_changes>changes secret_records"
    ),
    ("services.redaction.domain", "shared.text"): ("date_ranges>date_lists"),
    ("services.redaction.editions", "services.redaction.editions.pages"): (
        "built_pages closing_pages page_edition"
    ),
    ("services.redaction.editions", "services.redaction.editions.pages.covers"): (
        "_chosen_areas>chosen_areas _region_covers>regions _stamp_covers>stamps closing_up "
        "covers>in_place faint kept_lines"
    ),
    ("services.redaction.editions", "services.redaction.editions.pages.drawing"): (
        "canvas chips ink ink_check pixels"
    ),
    ("services.redaction.editions", "services.redaction.editions.pages.lines"): (
        "_label_key>label_key segments strip_places values"
    ),
    ("services.redaction.editions", "services.redaction.editions.pages.painted"): (
        "_line_cache>line_cache mask_edges painting strip_room strips styles turned_strips"
    ),
    ("services.redaction.editions", "services.redaction.editions.pages.typed"): (
        "_ground_room>ground_room _type>pieces _type_writer>writer _typed_closing>closing_pages "
        "_typed_lines>line_setter _typed_pages>page_setter _typesetting>typesetting"
    ),
    ("services.redaction.editions", "services.redaction.editions.papers"): (
        "paper_content>content paper_edition paper_labels>labels paper_outline>outline "
        "paper_tags>tags paper_template>template"
    ),
    ("services.redaction.editions", "services.redaction.editions.pdfs"): (
        "_palette>palette encode joining page_tags pdf_copy>copying pdf_objects>objects "
        "pdf_writer>writer"
    ),
    ("services.redaction.editions", "services.redaction.editions.spreadsheets"): (
        "table_edition workbook_writer"
    ),
    ("services.redaction.editions", "services.redaction.editions.typeset"): (
        "columns content diagrams figures page_marks pieces tabbed_lines table_grid text_edition "
        "text_template"
    ),
    ("services.redaction.editions", "services.redaction.editions.typeset.fixed_width"): (
        "fixed_width>finding"
    ),
    ("services.redaction.editions", "services.redaction.imaging"): ("rules>ruled_lines"),
    ("services.redaction.editions", "shared"): (
        "characters>glyphs font_coverage>glyphs typesetter>typesetting"
    ),
    ("services.redaction.engine", "services.redaction.engine.case_table"): (
        "possible_names taken_words"
    ),
    ("services.redaction.engine", "services.redaction.engine.copies"): (
        "_stops>stops kept_values line_states page_cache pipeline proved_pictures resolution "
        "signing"
    ),
    ("services.redaction.engine", "services.redaction.engine.detection"): (
        "guessed_words ner_model past_notes verifier_finds verifier_matches"
    ),
    ("services.redaction.engine", "services.redaction.engine.marks"): (
        "_table_columns>table_columns"
    ),
    ("services.redaction.engine", "services.redaction.engine.names"): ("case_names identifying"),
    ("services.redaction.engine", "services.redaction.engine.papers"): ("_paper_lines>lines logo"),
    ("services.redaction.engine", "services.redaction.engine.passages"): (
        "_hints>hints _repeated_sentences>repeated_sentences _staff_in_tables>staff_in_tables "
        "paragraph_people reported_speech"
    ),
    ("services.redaction.engine", "services.redaction.engine.proving"): (
        "_grounds>grounds expected_words paper_wording shown_pages verifier_process "
        "verifier_requests witness"
    ),
    ("services.redaction.engine", "services.redaction.engine.recipients"): (
        "paragraphs subject_access"
    ),
    ("services.redaction.engine", "services.redaction.engine.register"): (
        "register_import>importing"
    ),
    ("services.redaction.engine", "services.redaction.engine.second_reading"): ("passage_keys"),
    ("services.redaction.engine", "services.redaction.engine.withholding"): (
        "_passage_hashes>passage_hashes retellings secret_matching"
    ),
    ("services.redaction.handlers", "services.redaction.earlier_programs"): ("released>case_rules"),
    ("services.redaction.handlers", "services.redaction.handlers.approving"): (
        "answer_texts approvals authorship clearance deadlines decision_hashes decision_texts "
        "outdated second_reading secret_questions text_checker title_checker withdrawals "
        "work_queue"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.building"): (
        "action_dates case_reading editions reader schedules"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.chronology"): (
        "chronology_checks chronology_copies chronology_files chronology_filters chronology_marks "
        "chronology_views"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.deciding"): (
        "case_decisions case_places case_secrets changes file_titles forecast labels marks "
        "page_views proposals relabelling renaming secret_origins secret_search strangers undo_log "
        "withholding"
    ),
    ("services.redaction.handlers", "services.redaction.handlers.reading"): (
        "ambiguous_names carrying_over copies open_files readings registers rereading reviews "
        "unlocked_copies"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving"): (
        "_approved_selections>approved_selections _needless_marks>needless_marks"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.board"): (
        "_told_work>told_work allocation waiting_work work_queue"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.copies"): (
        "_closed_copies>closed_copies edition_plans picture_editions subject_access"
    ),
    (
        "services.redaction.handlers.approving",
        "services.redaction.handlers.approving.names_and_roles",
    ): ("role_lists"),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.papers"): (
        "_author_lists>author_lists action_dates"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.passages"): (
        "_checking>checking _choosing>choosing _first_choices>first_choices "
        "_relatives_record>relatives_record _unasked_copies>unasked_copies"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.questions"): (
        "_asked_risks>asked_risks _disagreements>disagreements _opened_readings>opened_readings "
        "clearance near_copies page_questions passage_answers second_views"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.approving.typed_text"): (
        "answer_texts decision_texts text_checker title_checker"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.documents"): (
        "authorship deadlines decision_hashes kept_values outdated relatives requesters withdrawals"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.documents.recipients"): (
        "recipients>choices"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.reading"): (
        "outdated_copies"
    ),
    ("services.redaction.handlers.approving", "services.redaction.handlers.rules"): (
        "file_questions secret_questions"
    ),
    ("services.redaction.handlers.building", "services.redaction.handlers.approving"): (
        "action_dates edition_plans picture_editions"
    ),
    ("services.redaction.handlers.chronology", "services.redaction.handlers.chronology"): (
        "chronology_checks>checks chronology_copies>copies chronology_files>files "
        "chronology_filters>filters chronology_marks>marks chronology_views>views"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.earlier_programs"): (
        "case_decisions"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.approving"): (
        "differences"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.case_table"): (
        "table_changes>changes word_list"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.copies"): (
        "file_titles own_titles"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.marks"): (
        "_columns>columns faults page_views proposals term_decisions"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.names"): (
        "relabelling renaming strangers typed_labels"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.papers"): (
        "_rewording>rewording"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.undo"): (
        "_undo_notes>notes _undo_reach>reach _undoing>undoing"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.deciding.withholding"): (
        "_passage_lifting>lifting case_places"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.documents"): (
        "labels reopenings"
    ),
    ("services.redaction.handlers.deciding", "services.redaction.handlers.rules"): (
        "case_secrets case_terms checked_pages role_changes secret_files secret_origins "
        "secret_search"
    ),
    ("services.redaction.handlers.documents", "services.redaction.earlier_programs"): (
        "outdated>outdated_copies"
    ),
    ("services.redaction.handlers.documents", "services.redaction.handlers.documents"): (
        "_selections>selections _versions>versions"
    ),
    ("services.redaction.handlers.documents", "services.redaction.handlers.documents.copies"): (
        "_proved_documents>proved_documents _sealed_stops>sealed_stops withdrawals"
    ),
    ("services.redaction.handlers.documents", "services.redaction.handlers.documents.papers"): (
        "authorship own_papers"
    ),
    ("services.redaction.handlers.documents", "services.redaction.handlers.documents.recipients"): (
        "_record_dates>record_dates relatives requesters"
    ),
    ("services.redaction.handlers.documents", "services.redaction.handlers.documents.register"): (
        "stored_register"
    ),
    (
        "services.redaction.handlers.documents",
        "services.redaction.handlers.documents.second_reading",
    ): ("decision_hashes kept_values reopenings"),
    ("services.redaction.handlers.reading", "services.redaction"): ("caches>_cache"),
    ("services.redaction.handlers.reading", "services.redaction.earlier_data"): ("outdated_copies"),
    ("services.redaction.handlers.reading", "services.redaction.handlers.documents"): (
        "by_document parsed_readings reviews"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading"): (
        "_file_tree>file_tree _stored_passages>stored_passages _twins>twins"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading.detection"): (
        "_proposing>proposing ambiguous_names model_answers verifier_readings"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading.papers"): (
        "_paper_answers>answers"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading.register"): (
        "_report_names>report_names registers relatives_labels"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading.repeats"): (
        "carrying_over copies>repeated_pages"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.reading.versions"): (
        "_carried_selections>carried_selections _version_before>version_before carried_passages "
        "ended_versions"
    ),
    ("services.redaction.handlers.reading", "services.redaction.handlers.rules"): (
        "found_names name_search taken_words"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.case_table"): (
        "case_terms confirmations following taken_words word_rules"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.copies"): (
        "_copies_today>today _copy_records>records _copy_stamps>stamps _live_copies>live "
        "_older_selections>older_selections closing"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.names"): (
        "due_files name_search>search namesakes"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.papers"): (
        "_paper_marks>marks _record_names>record_names _typed_wordings>typed_wordings"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.passages"): (
        "_left_out>left_out _passage_questions>questions"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.repeats"): (
        "checked_pages"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.second_reading"): (
        "_document_questions>document_questions file_questions"
    ),
    ("services.redaction.handlers.rules", "services.redaction.handlers.rules.withholding"): (
        "_sealed_passages>sealed_passages case_secrets likenesses secret_files secret_origins "
        "secret_search"
    ),
    ("services.redaction.imaging", "services.redaction.imaging"): ("_font_subsets>font_subsets"),
    ("services.redaction.ner", "services.redaction.ner"): ("_judge>judge"),
    ("services.redaction.proof", "services.redaction.proof"): (
        "astray>rotated_and_faint shapes>morphology shown>content_stream"
    ),
    ("services.redaction.proof", "services.redaction.proof.forking"): (
        "fork_server>server fork_wire>wire reference_glyphs"
    ),
    ("services.redaction.proof", "services.redaction.proof.pages"): (
        "_typed_lines>typed_lines _typed_pages>typed_pages evidence page_proof pixel_check "
        "sameness sharing staying_words written_check"
    ),
    ("services.redaction.proof", "services.redaction.proof.papers"): (
        "_paper_text>paper_text _tagged_text>tagged_text"
    ),
    ("services.redaction.proof", "services.redaction.proof.pdfs"): (
        "cmaps content_stream outlines pdf_bytes>document pdf_fonts>fonts pdf_raw>raw "
        "pdf_values>values signature specimen structure visual"
    ),
    ("services.redaction.proof", "services.redaction.proof.recognition"): (
        "_libtesseract>libtesseract _shaded_blocks>shaded_blocks model_client model_engine "
        "model_program morphology ocr placed_words rotated_and_faint"
    ),
    ("services.redaction.proof", "services.redaction.proof.registered"): (
        "_initials>initials _quoting>quoting caseless_names days everyday glued kept ligatures "
        "matcher near needles numbers register seams search wordlike"
    ),
    ("services.redaction.proof", "services.redaction.proof.spreadsheets"): (
        "sheet_layout workbook"
    ),
    ("services.redaction.proof", "services.redaction.proof.typeset"): (
        "pictures word_counts>wording wording"
    ),
    ("services.redaction.proof", "services.redaction.proof.views"): (
        "bytes_views looking other_views pdf_pages pdf_views syntax"
    ),
    ("services.redaction.proof", "services.redaction.proof.withholding"): ("case_secrets withheld"),
    ("services.redaction.readers", "services.redaction.readers"): (
        "ground>background leftward>right_to_left tilt>skew"
    ),
    ("services.redaction.readers", "services.redaction.readers.base"): (
        "assemble completeness crossed_out flowing lines numbering package pictures_inside "
        "raised>superscripts right_to_left signs>symbol_fonts tables turning warnings xml_tree"
    ),
    ("services.redaction.readers", "services.redaction.readers.emails"): (
        "mail outlook rich_text smime winmail"
    ),
    ("services.redaction.readers", "services.redaction.readers.host"): ("checking client"),
    ("services.redaction.readers", "services.redaction.readers.images"): ("heif pictures"),
    ("services.redaction.readers", "services.redaction.readers.layout"): (
        "combs>comb_fields cut_words dated_tables drawn_tables hyphens page_order page_tables "
        "page_words"
    ),
    ("services.redaction.readers", "services.redaction.readers.office"): (
        "cell_values charts controls hidden_sections libreoffice number_formats sheet_parts "
        "sheet_rows sheet_ticks slides stored_fields word_body word_document workbook"
    ),
    ("services.redaction.readers", "services.redaction.readers.pdfs"): (
        "drawn_regions font_sample pdf pdf_answers pdf_calls pdf_clips pdf_extras pdf_file "
        "pdf_render pdf_shapes pdf_signs pdf_strings pdf_words second_opinion>extraction_check "
        "sight>word_visibility slanted>rotated_text struck_lines tick_boxes"
    ),
    ("services.redaction.readers", "services.redaction.readers.recognition"): (
        "background ocr ruled_tables scans skew spots>unread_regions turned_words"
    ),
    ("services.redaction.readers", "services.redaction.readers.text"): (
        "delimited exports plain web_page"
    ),
    ("services.redaction.readers.base", "shared.office"): (
        "colours crossed_out formatting superscripts symbol_fonts xml_tree"
    ),
    ("services.redaction.readers.host", "services.redaction.readers.host"): (
        "_grounds>grounds _wrapped_source>wrapped_source"
    ),
    ("services.redaction.readers.images", "services.redaction.readers.images"): (
        "_sheet_finder>sheet_finder _sheet_light>sheet_light _sheet_outline>sheet_outline "
        "_sheet_reading>sheet_reading _sheet_surroundings>sheet_surroundings"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.cell_formats"): (
        "cell_values number_formats sheet_colours"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.controls"): (
        "sheet_ticks"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.conversion"): (
        "hidden_sections libreoffice rtf_pictures stored_fields"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.slides"): (
        "slide_drawings>drawings slide_grids>grids slide_pages>pages"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.spreadsheets"): (
        "sheet_comments>comments sheet_drawings>drawings sheet_layout>layout sheet_parts>parts "
        "sheet_rows>rows workbook"
    ),
    ("services.redaction.readers.office", "services.redaction.readers.office.word"): (
        "word_body>body word_diagrams>diagrams word_document>document word_drawings>drawings "
        "word_embedded>embedded word_extents>extents word_layout>layout word_sections>sections"
    ),
    ("services.redaction.readers.office", "shared.office"): ("word_colours"),
    ("services.redaction.readers.pdfs", "services.redaction.readers.pdfs.marks"): (
        "pdf_marks>page_marks struck_lines tick_boxes underlines"
    ),
    ("services.redaction.readers.pdfs", "services.redaction.readers.pdfs.scans"): (
        "drawn_regions scanned_pages"
    ),
    ("services.redaction.readers.pdfs", "services.redaction.readers.pdfs.typed"): (
        "_decorations>decorations _glyph_shapes>glyph_shapes _glyphs>glyphs _grounds>grounds"
    ),
    ("services.redaction.readers.pdfs", "services.redaction.readers.pdfs.words"): (
        "extraction_check font_sample ligatures pdf_clips>clips pdf_signs>signs "
        "pdf_strings>strings pdf_words>extraction rotated_text word_visibility"
    ),
    ("services.redaction.readers.recognition", "services.redaction.earlier_programs"): (
        "turned_words"
    ),
    ("services.redaction.readers.recognition", "services.redaction.readers.recognition.regions"): (
        "_print_beside>print_beside codes photographed_sheets scanned_marks signature_prompts "
        "unread_regions"
    ),
    ("services.redaction.readers.recognition", "services.redaction.readers.recognition.scans"): (
        "_pictured_ticks>pictured_ticks bars rings ruled_tables skew"
    ),
    ("services.redaction.readers.recognition", "services.redaction.readers.recognition.stamps"): (
        "_pen_across_print>pen_across_print _second_ink>second_ink _stamps>finding"
    ),
    (
        "services.redaction.readers.recognition.ppocr",
        "services.redaction.readers.recognition.ppocr",
    ): ("_figure_columns>figure_columns _joined_figures>joined_figures"),
    ("services.redaction.web", "services.redaction.web"): ("_undo_api>undo_api"),
    ("services.redaction.web", "services.redaction.web.board"): ("board_api>api"),
    ("services.redaction.web", "services.redaction.web.case_table"): ("table_api>api"),
    ("services.redaction.web", "services.redaction.web.chronology"): ("chronology_api>api"),
    ("services.redaction.web", "services.redaction.web.marks"): (
        "workbench workbench_api>api workbench_schemas>schemas"
    ),
    ("services.redaction.web", "services.redaction.web.names"): ("labels_api"),
    ("services.redaction.web", "services.redaction.web.second_reading"): ("second_reading_api>api"),
    ("services.redaction.web.pages", "services.redaction.web"): (
        "_held_back>held_back _other_services>other_services _relatives_links>relatives_links "
        "_undone>undone named queue>queue_page withdrawing"
    ),
    ("services.redaction.web.pages", "services.redaction.web.board"): ("board>page"),
    ("services.redaction.web.pages", "services.redaction.web.case_table"): (
        "people table>page words"
    ),
    ("services.redaction.web.pages", "services.redaction.web.chronology"): (
        "chronology>page chronology_files>files"
    ),
    ("services.redaction.web.pages", "services.redaction.web.copies"): (
        "file_titles preview schedule"
    ),
    ("services.redaction.web.pages", "services.redaction.web.marks"): ("review"),
    ("services.redaction.web.pages", "services.redaction.web.names"): ("who"),
    ("services.redaction.web.pages", "services.redaction.web.papers"): (
        "_paper_check>check _paper_lines>lines _wording>wording papers>listing"
    ),
    ("services.redaction.web.pages", "services.redaction.web.passages"): (
        "_checking>checking _choosing>choosing _record_pages>record_pages "
        "_unasked_copies>unasked_copies paragraphs"
    ),
    ("services.redaction.web.pages", "services.redaction.web.reading"): ("read_again"),
    ("services.redaction.web.pages", "services.redaction.web.recipients"): ("child_names read"),
    ("services.redaction.web.pages", "services.redaction.web.register"): (
        "register>page register_table>table typed>day_boxes"
    ),
    ("services.redaction.web.pages", "services.redaction.web.second_reading"): (
        "approval question_cards release sides"
    ),
    ("services.redaction.web.pages", "services.redaction.web.withholding"): (
        "_case_passages>case_passages withhold"
    ),
    ("services.storage", "services.storage"): ("_released>earlier_programs figures>metrics"),
    ("services.storage", "services.storage.maintenance"): (
        "case_work jobs key_jobs resealing rotation scrubbing"
    ),
    ("services.storage", "services.storage.sealing"): (
        "ahead>prefetch case_keys custody destruction objects rewrapping streams "
        "turns>transactions vault"
    ),
    ("services.storage", "services.storage.transparency"): (
        "destroyed>destruction_certificate export log publishing tiles together>group_commit "
        "witnessing"
    ),
    ("services.storage", "services.storage.web"): (
        "api bundles desk downloads key_desk key_pages package_api package_pages packaging pages "
        "public_log retention_api retention_desk retention_forms retention_pages schemas "
        "scrub_pages seen_desk seen_pages vault_api words"
    ),
    ("services.storage.handlers", "services.storage.earlier_data"): ("guest_contacts"),
    ("services.storage.handlers", "services.storage.handlers.audit"): (
        "logbook lookup seen viewings"
    ),
    ("services.storage.handlers", "services.storage.handlers.reader"): (
        "edition_titles label_key questions reading released"
    ),
    ("services.storage.handlers", "services.storage.handlers.releases"): (
        "advocates>advocate_limits corrections download_rules family_holds health_holds packs "
        "recipient_keys restore_holds"
    ),
    ("services.storage.handlers", "services.storage.handlers.retention"): ("deletion publications"),
    ("services.storage.web", "services.storage.web.audit"): ("public_log seen_desk seen_pages"),
    ("services.storage.web", "services.storage.web.downloads"): (
        "bundles contents deferred_pictures encrypted_file packaging single_pdf"
    ),
    ("services.storage.web", "services.storage.web.maintenance"): (
        "key_desk key_pages scrub_pages"
    ),
    ("services.storage.web", "services.storage.web.reader"): (
        "contact notes passages passages_api reader_api>api reader_pages>pages"
    ),
    ("services.storage.web", "services.storage.web.releases"): (
        "_access>access package_api package_pages"
    ),
    ("services.storage.web", "services.storage.web.retention"): (
        "retention_api>api retention_desk>desk retention_forms>forms retention_pages>pages"
    ),
    ("shared", "shared.earlier_programs"): ("_moved>moved_tables"),
    ("shared", "shared.files"): ("durable zip_stream"),
    ("shared", "shared.pdf"): ("fonts glyphs pdf_binding script_rules typesetting"),
    ("shared", "shared.ports"): ("sandbox_pool"),
    ("shared", "shared.records"): ("chronologies lease newest restore_holds"),
    ("shared", "shared.sealed"): (
        "edition_guesses edition_pictures edition_titles label_roles sealed_text"
    ),
    ("shared", "shared.system"): ("cores heap priority syscalls"),
    ("shared.adapters", "shared.adapters"): ("sandbox_mould>sandbox_fork_server"),
    ("shared.adapters", "shared.adapters.between_services"): (
        "_page_facts_http>page_facts questions_http>questions service_http>client vault_http>vault"
    ),
    ("shared.adapters", "shared.adapters.blobs"): (
        "blob_keys>keys blobs_folder>folder blobs_s3>s3 bucket_s3>s3_bucket client_s3>s3_client "
        "locks_s3>s3_locks role_s3>s3_role"
    ),
    ("shared.adapters", "shared.adapters.bus"): (
        "bus_rabbit>rabbit bus_sql>sql crash_isolation lease rabbit_backlog rabbit_consumer "
        "rabbit_message rabbit_nodes rabbit_publisher rabbit_rights rabbit_topology routes"
    ),
    ("shared.adapters", "shared.adapters.database"): (
        "_polling>polling db>engines outbox_sql>outbox selecting statements tally_sql>tally "
        "turn_sql>turn uow_sql>unit_of_work"
    ),
    ("shared.adapters", "shared.adapters.keyring"): (
        "keyring_blobs>blobs keyring_record>record keyring_stores>stores"
    ),
    ("shared.adapters", "shared.adapters.keys"): (
        "keys_file>file keys_pkcs11>pkcs11 keys_transit>transit refused_pins"
    ),
    ("shared.adapters", "shared.adapters.mail"): (
        "mail_folder>folder mail_message>message mail_none>none mail_smime>smime mail_smtp>smtp "
        "mail_token>microsoft_token smtp_auth smtp_errors"
    ),
    ("shared.adapters", "shared.adapters.sandbox"): (
        "sandbox_child>child sandbox_fork_server>fork_server sandbox_isolation>isolation "
        "sandbox_landlock>landlock sandbox_process>process sandbox_scratch>scratch "
        "sandbox_seccomp>seccomp sandbox_wire>wire"
    ),
    ("shared.contracts", "shared.contracts"): ("_panel_wire>panel_wire"),
    ("shared.domain", "shared.domain"): ("_wrong_child>wrong_child"),
    ("shared.domain", "shared.domain.access"): (
        "access_tokens derived_access oauth_errors one_time_codes policy"
    ),
    ("shared.domain", "shared.domain.copies"): (
        "_closing_reasons>closing_reasons audience health_holds taken_out"
    ),
    ("shared.domain", "shared.domain.file_types"): (
        "delimited encodings>text_encodings filetypes office_files refusals ziptable"
    ),
    ("shared.domain", "shared.domain.organisations"): ("bodies public_services"),
    ("shared.domain", "shared.text"): ("date_names"),
    ("shared.observe", "shared.observe"): ("steady>log_file"),
    ("shared.ports", "shared.ports"): (
        "_mailings>mailings _page_facts>page_facts _reviewer_tokens>reviewer_tokens"
    ),
    ("shared.runtime", "shared.runtime"): ("figures>metrics"),
    ("shared.sealed", "shared.sealed"): ("_author_lists>author_lists"),
    ("shared.text", "shared.text"): ("_identifier_fields>identifier_fields"),
    ("shared.web", "shared.web"): ("_descriptions>descriptions _receipts>receipts again>retry"),
    ("shared.web", "shared.web.access"): ("counts guard origin paths projection tokens"),
    ("shared.web", "shared.web.pages"): ("assets forms layout paging"),
    ("shared.web", "shared.web.server"): ("admission body lingering slots"),
}

# A module whose name is now a package's: the module that has its names today. One that begins with
# a dot lies in that package.
PACKAGES = {
    "services.commands.demo.trial": ".installation",
    "services.intake.domain.documents": ".accepted",
    "services.intake.domain.requests": ".asking",
    "services.intake.handlers.documents": ".withdrawal",
    "services.intake.handlers.requests": ".asking",
    "services.intake.pages.documents": ".document_pages",
    "services.intake.pages.requests": ".one_request",
    "services.intake.pages.review.decision": ".page",
    "services.intake.pages.review.family": ".letters",
    "services.intake.pages.review.figures": ".dashboard",
    "services.intake.pages.review.messages": ".from_readers",
    "services.intake.pages.review.publication": ".public_reviews",
    "services.intake.pages.review.team": ".team_page",
    "services.intake.review.handlers.family": ".letters",
    "services.intake.review.handlers.figures": ".counting",
    "services.intake.review.handlers.information_requests": ".on_record",
    "services.intake.review.handlers.learning": ".recommendations_and_themes",
    "services.intake.review.handlers.messages": ".from_readers",
    "services.intake.review.handlers.panel": ".pack_sent",
    "services.intake.review.handlers.publication": ".publishing",
    "services.intake.review.handlers.rapid_review": ".writing",
    "services.redaction.detectors.entities.places": ".towns",
    "services.redaction.detectors.structured.dates": ".detector",
    "services.redaction.detectors.structured.identifiers": ".detector",
    "services.redaction.domain.case_table": ".rows",
    "services.redaction.domain.copies": "services.redaction.domain.repeats.repeated_pages",
    "services.redaction.domain.dates": ".parsing",
    "services.redaction.domain.papers": ".publications",
    "services.redaction.domain.passages": "services.redaction.domain.withholding.withheld",
    "services.redaction.domain.reading": ".model",
    "services.redaction.domain.recipients": ".choices",
    "services.redaction.domain.register": ".entries",
    "services.redaction.domain.second_reading": ".records",
    "services.redaction.engine.detection": ".detectors",
    "services.redaction.handlers.approving.board": ".listing",
    "services.redaction.handlers.deciding.marks": ".listing",
    "services.redaction.handlers.deciding.withholding": ".passages",
    "services.redaction.proof.views": ".parts",
    "services.redaction.readers.office.controls": ".activex",
    "services.redaction.readers.office.slides": ".presentation",
    "services.redaction.readers.recognition.scans": ".page",
    "services.redaction.web.case_table": ".contents",
    "services.storage.handlers.releases": ".lifecycle",
    "services.storage.handlers.retention": ".lifecycle",
    "services.storage.web.downloads": ".streaming",
    "services.storage.web.reader": ".reading",
    "shared.web.access": ".identity",
    "shared.web.server": ".serving",
}
