# Everything a person does with Lockgate starts here. `make help` lists it.
SHELL := /bin/sh
PYTHON_VERSION := $(shell cat .python-version)
PYTHON ?= $(if $(shell command -v python$(PYTHON_VERSION)),python$(PYTHON_VERSION),python3)
VENV := .venv
DIST := dist
AXE := tests/browser/node_modules/axe-core/axe.min.js
BIN := $(VENV)/bin
# Runs a command, and shows its progress if it takes long: $(STEP) "What it does" COMMAND
STEP := $(BIN)/python -m deploy.step
PIP := $(STEP) "Installing" $(BIN)/python -m pip --disable-pip-version-check
# One more than there are cores: a third of the time is spent waiting for servers.
WORKERS ?= $(shell echo $$(($$(nproc) + 1)))
# A file's tests stay together (--dist), so that what they share is set up once. The tests start
# Python thousands of times, so bytecode is cached whatever the environment says.
PYTEST = PYTHONDONTWRITEBYTECODE= $(BIN)/python -m pytest -n $(WORKERS) --durations=15 \
  --file-times=build/test-times/$@.txt
# tests/tiers.py says which of these tests are also in `make test`.
IN_GATE := not long

.DEFAULT_GOAL := help
.PHONY: help venv dev assets models run demo test gate gate-rest test-fast test-long bench load faults runbooks fuzz check lint lint-js types imports format lock clean up down logs mail administrator sbom \
  journey-compose docs pictures release test-containers

help: ## Show this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-10s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

IN_DOCKER := With Docker, run: docker compose -f deploy/compose/trial.yml up --build

# No later Python will do, because the locked libraries have no builds for it. An environment of
# another Python is made again, all but the models in its folder `share`.
.PHONY: another-python
$(VENV)/.made: $(if $(wildcard $(VENV)/lib/python$(PYTHON_VERSION)),,another-python)
	@case "$$(uname -s 2>/dev/null)" in Linux|"") ;; *) echo "Lockgate needs Linux. $(IN_DOCKER)"; exit 1 ;; esac
	@$(PYTHON) -c 'import sys; sys.exit(not sys.version.startswith("$(PYTHON_VERSION)."))' || \
	  { echo "Lockgate needs Python $(PYTHON_VERSION), and $(PYTHON) is older, newer or missing."; \
	    echo "Put python$(PYTHON_VERSION) on your PATH, and run make without PYTHON: docs/runbooks/install.md#python"; \
	    echo "$(IN_DOCKER)"; exit 1; }
	@echo "Making the virtual environment in $(VENV)"
	@[ -d "$(VENV)/lib/python$(PYTHON_VERSION)" ] || rm -rf "$(VENV)/bin" "$(VENV)/lib"
	@# By its real path: a link may lead through root's home, where a site's user cannot follow.
	@$(PYTHON) -m deploy.step "Making it" \
	  "$$($(PYTHON) -c 'import os, sys; print(os.path.realpath(sys.executable))')" -m venv $(VENV) || \
	  { echo "Install Python's module venv, such as the package python$(PYTHON_VERSION)-venv. $(IN_DOCKER)"; exit 1; }
	@touch $@

$(VENV)/.base: $(VENV)/.made requirements/base.txt deploy/launcher.py
	@echo "Installing the locked, hashed requirements (about a minute the first time)"
	@$(PIP) install --no-compile --require-hashes -r requirements/base.txt
	@# On every core, which pip does not do. Like pip, go on if a package ships a file for another Python,
	@# and do not warn of a package's syntax, which its user cannot mend.
	@$(STEP) "Compiling the requirements" \
	  $(BIN)/python -W ignore::SyntaxWarning -c 'import compileall; compileall.compile_dir("$(VENV)/lib", quiet=2, workers=0)'
	@$(BIN)/python deploy/launcher.py
	@touch $@

$(VENV)/.demo: $(VENV)/.base requirements/demo.txt
	@echo "Installing what the demo and the example cases need"
	@$(PIP) install --require-hashes -r requirements/demo.txt
	@touch $@

# The tests import a small part of these packages, and compile that part when they do.
$(VENV)/.dev: $(VENV)/.demo requirements/dev.txt
	@echo "Installing what the tests need"
	@$(PIP) install --no-compile --require-hashes -r requirements/dev.txt
	@touch $@

$(VENV)/.bench: $(VENV)/.dev requirements/bench.txt
	@echo "Installing what is measured beside Lockgate"
	@$(PIP) install --require-hashes -r requirements/bench.txt
	@touch $@

# Compiled here: neither the sandbox nor a service's user may write bytecode beside the source.
venv: $(VENV)/.base assets ## Make the virtual environment, the fonts and the lockgate command
	@$(STEP) "Compiling Lockgate" $(BIN)/python -m compileall -q -j 0 services shared

dev: venv $(VENV)/.dev ## Add what checking and testing needs

assets: $(VENV)/.base ## Build the front-end assets and fonts
	@$(STEP) "Building the styles, fonts and word lists" $(BIN)/python deploy/assets/build.py

models: venv ## Fetch the model that finds names (438 MB; FROM=folder: without internet)
	@$(BIN)/lockgate models fetch $(if $(FROM),"$(FROM)")

run: venv $(VENV)/.demo assets ## Start Lockgate on http://127.0.0.1:8080 (keeps its data)
	@$(BIN)/lockgate models fetch --optional
	@$(BIN)/lockgate run

demo: venv $(VENV)/.demo assets ## Play a whole review, from upload to the Panel's receipt
	@$(BIN)/lockgate models fetch --optional
	@$(BIN)/lockgate demo

$(AXE): tests/browser/package-lock.json | assets
	@PATH="$(abspath $(BIN)):$$PATH" npm ci --prefix tests/browser --ignore-scripts --no-audit --no-fund --silent
	@touch $@

test: dev assets check ## Run the checks, and try each service and guarantee; needs no server
	@$(PYTEST) --dist worksteal $(if $(MARKER),,--quick) -m "$(IN_GATE) and ($(or $(MARKER),not gate))"

gate: dev assets check ## Run `make test` and the rest: pages, servers, name model, browser, upgrades
	@$(PYTEST) --dist worksteal -m "$(IN_GATE)$(if $(MARKER), and ($(MARKER)))"

# For CI: what is left of the gate after `make test` has run with only Python and make.
gate-rest: dev assets $(AXE)
	@$(PYTEST) --dist worksteal -m "$(IN_GATE) and (gate or outside)"

test-fast: dev assets ## Run the unit tests that are quick and need no server
	@$(PYTEST) --dist worksteal --quick -m "not (long or slow or gate)"

test-containers: dev assets ## Run the tests of PostgreSQL and RabbitMQ on containers; needs Docker
	@docker version >/dev/null
	@LOCKGATE_TEST_CONTAINERS=1 $(PYTEST) --dist worksteal -m "$(IN_GATE) and containers"

test-long: dev assets $(AXE) ## Run the rest: large files, faults, installing (hours; PART=name: one part)
	@$(PYTEST) --dist loadfile -m long $(if $(PART),--part "$(PART)")

bench: $(VENV)/.bench assets models $(AXE) ## Measure speed and quality beside peers (hours; QUICK=1: shorter)
	@$(BIN)/python -m benchmarks.case $(if $(QUICK),--quick)
	$(if $(QUICK),,@$(BIN)/python -m benchmarks.case.growth)
	@$(BIN)/python -m benchmarks.case_table $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.register_changes $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.typed_pdfs
	@$(BIN)/python -m benchmarks.scans
	$(if $(QUICK),,@$(BIN)/python -m benchmarks.scans --changed)
	@$(BIN)/python -m benchmarks.name_model $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.bench $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.vault $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.vault.silent_mirror
	@$(BIN)/python -m benchmarks.reader $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.workbench $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.busy_workbench $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.chronology $(if $(QUICK),--quick)
	@$(BIN)/python -m benchmarks.clicks
	$(if $(QUICK),,@$(BIN)/python -m benchmarks.case_counts)

docs: dev assets ## Write the manual's reference pages from the code: settings, commands, routes and others
	@$(BIN)/python -m tests.manual

pictures: dev assets models $(AXE) ## Make the pictures of the README and the guides from the real pages
	@$(BIN)/python -m tests.browser.pictures

load: dev assets ## Load and growth on PostgreSQL and RabbitMQ (QUICK=1: shorter; an hour)
	@$(BIN)/python -m benchmarks.load $(if $(QUICK),--quick)

faults: dev assets ## Put in every fault, hundreds of times, and update docs/measurements.md (30 to 90 minutes)
	@$(BIN)/python -m tests.faults --fresh

runbooks: dev assets ## Follow every runbook literally, on installations made for it
	@LOCKGATE_TEST_RUNBOOKS=all $(BIN)/python -m pytest tests/runbooks -q

up: ## Start Lockgate as containers (SCALE=redaction-worker=3: more of one); needs Docker
	@$(PYTHON) deploy/compose/control.py up

down: ## Stop the containers and keep the data (ERASE=1: remove it, after asking)
	@$(PYTHON) deploy/compose/control.py down

logs: ## Follow what the containers say
	@$(PYTHON) deploy/compose/control.py logs

mail: ## Print the email that the containers' catcher has caught
	@$(PYTHON) deploy/compose/control.py mail

administrator: ## Invite the first person: NAME="Ada Administrator" EMAIL=ada@example.org
	@$(PYTHON) deploy/compose/control.py administrator "$(NAME)" "$(EMAIL)"

sbom: dev ## List what is in the image, as CycloneDX, in build/sbom.json; needs Docker
	@$(BIN)/python deploy/compose/sbom.py

journey-compose: dev assets $(AXE) ## Play the journeys against containers; needs Docker
	@JOURNEYS=compose $(BIN)/python -m pytest tests/compose/test_containers.py \
	  tests/browser/test_story_by_hand.py tests/journeys/test_story.py tests/journeys/test_whole_story.py \
	  tests/compose/test_reading.py -k "not without_ocr" -q

fuzz: dev ## Read 20,000 damaged files in the sandbox (about ten minutes)
	@$(BIN)/python -m tests.fuzz.run --count 20000 --keep build/fuzz

check: lint lint-js types imports ## Style, types and the direction of dependencies

lint: dev
	@$(BIN)/ruff check .
	@$(BIN)/ruff format --check --quiet .

# The virtual environment has a Node.js only if the machine's is missing or too old.
lint-js: $(AXE)
	@$(BIN)/python -c 'from deploy.assets.build import npm_command; npm_command()'
	@PATH="$(abspath $(BIN)):$$PATH" tests/browser/node_modules/.bin/eslint --max-warnings 0 \
	  --config tests/browser/eslint.config.mjs shared tests/browser

types: dev
	@$(BIN)/mypy --num-workers 2

imports: dev
	@$(BIN)/lint-imports --no-logo 2>/dev/null || $(BIN)/lint-imports

format: dev ## Format the code
	@$(BIN)/ruff check --fix --quiet . ; $(BIN)/ruff format --quiet .

lock: dev ## Resolve the requirements again (hashes, no index addresses)
	@for name in base dev demo bench assets fonts mail; do \
	  $(BIN)/uv pip compile --quiet --universal --python-version $(PYTHON_VERSION) --generate-hashes \
	    --no-emit-index-url --no-emit-find-links --no-header --no-strip-extras --upgrade \
	    requirements/$$name.in -o requirements/$$name.txt; done

release: dev assets ## Build the wheel and the source archive, with their checksums, in dist/
	@$(BIN)/python -m hatchling build --clean --directory "$(DIST)"
	@cd "$(DIST)" && sha256sum lockgate-*.whl lockgate-*.tar.gz > SHA256SUMS && cat SHA256SUMS

clean: ## Remove what was built (never the data)
	@rm -rf build dist .pytest_cache .mypy_cache .ruff_cache .hypothesis .import_linter_cache
