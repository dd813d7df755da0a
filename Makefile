# Each target is one line; what needs more lives in scripts/.
# Options go through: make run ARGS='--port 50052', make test ARGS='-pl disk -am'.

MAKEFLAGS += --no-builtin-rules

ARGS ?=
ROUNDS ?= 100
SEED ?=
OUT ?= target/bench
rounds = --rounds $(ROUNDS) $(if $(SEED),--seed $(SEED)) $(if $(FS),--fs $(FS)) \
	$(if $(MINUTES),--minutes $(MINUTES)) $(if $(FAULTS),--faults $(FAULTS)) $(if $(AGAINST),--against $(AGAINST))
pages = --page docs/report.md --page docs/performance.md --page README.md
# Installs etcd 3.5.16 and Redis where that is possible. Elsewhere lbbench takes those on the path.
peers = scripts/etcd-tool etcd >/dev/null || true; scripts/tool redis-server >/dev/null || true;
# A TEST that happens to be in the environment must not shrink the gate.
only = $(if $(and $(TEST),$(filter command,$(origin TEST))),--only '$(TEST)')
history = ROOM=server TEST=ServerHistoryTest COUNT='$(ROUNDS)' SEED='$(SEED)' BASE='$(BASE)' scripts/test/sim

# What the runnable files are made from. Directories are among them, so that a deletion counts too.
sources := $(shell find pom.xml .mvn */*/pom.xml */*/src/main examples/pom.xml examples/src/main scripts/build/compile -not -name '.*.sw?' 2>/dev/null)

.PHONY: build run test test-ci test-docs lint test-long release-check test-etcd console-test bench report sim mutants museum fuzz demo demo-cluster demo-sites demo-kubernetes check lab races stress golden fmt dist site test-packages test-containers test-hosts test-windows install uninstall artifacts install-maven clean help
.DEFAULT_GOAL := build

##@ Start

run: target/built-server ## build lbserver and lbclient if needed, and start lbserver with durable data under ./data
	@scripts/setup build && exec bin/lbserver $(ARGS)

build: target/built ## compile everything and make bin/ runnable (the default)

target/built: $(sources)
	@scripts/build/compile

target/built-server: $(sources)
	@scripts/build/compile server

test: ## compile every module and run the quick tests, which need only Java; TEST=JournalTest runs one class
	@scripts/test/run $(only) $(ARGS)

install: build ## install lbserver and lbclient with their own Java runtime; PREFIX=/usr/local, DESTDIR
	@scripts/build/install

uninstall: ## remove what make install has put below PREFIX, and no data
	@scripts/build/install --remove

clean: ## remove everything that was built, and no data
	@rm -rf target */target */*/target */*/*/target

help: ## list these targets
	@echo "Example: make run ARGS='--port 50052'"; awk -F':[^#]*## ' '/^##@ / { printf "\n%s:\n", substr($$0, 5) } /^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

##@ See it work

demo: build ## start a server and ten clients, check every answer, print the totals
	@bin/lbbench demo $(ARGS)

demo-cluster: build ## start three nodes, write, kill the leader, go on, compare all three
	@bin/lbbench demo cluster $(ARGS)

demo-sites: build ## start a broker and three sites, cut one off, write on both sides, heal, show the conflict
	@bin/lbbench demo sites $(ARGS)

demo-kubernetes: target/built-server ## run Kubernetes on lbserver, delete a namespace with kubectl, bring it back with lbclient
	@scripts/test/demo-kubernetes

check: build ## many clients at once on every API, with every reply checked; make check ARGS='--door text --operations 5000'
	@bin/lbbench check $(ARGS)

##@ Measure

bench: build ## the three experiments beside the peers, briefly: minutes; figures, plots and a page in OUT=target/bench
	@$(peers) bin/lbbench all --out $(OUT) $(ARGS)

report: build ## measure the marked figures of the docs and fill them in, in one to two hours; ended, it goes on where it was; ARGS=--full is longer
	@$(peers) bin/lbbench all --report --out $(or $(REPORT),target/report) $(pages) $(ARGS)

##@ Change the code

fmt: ## format all sources
	@scripts/mvn -q -Praces spotless:apply

lint: ## check the format, compile with Error Prone and NullAway, lint scripts and JavaScript
	@scripts/lint $(ARGS)

test-docs: ## check the links and the other rules for text, without building any other module
	@rm -rf testing/tidy/target/text-rules && scripts/mvn -f testing/tidy -Dlongboat.textOnly -Dlongboat.unchecked -Denforcer.skip test $(ARGS)

test-ci: ## run the tests that are slower or need other programs; .ci/run is test, test-ci and lint
	@scripts/test/run $(or $(only),--ci) $(ARGS)

golden: ## rewrite what the golden scripts expect, for you to read as a diff
	@scripts/mvn -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dlongboat.unchecked -Dlongboat.long -Dlongboat.golden=rewrite test $(ARGS)

##@ Search for bugs

lab: build ## a fault test: make lab KIND=crash ROUNDS=100 SEED=...; power-cut, tiny-disk, bad-disk, interrupt, low-memory, hostile, secure-line, history, cluster, damage, sites, soak
	@$(if $(filter history,$(KIND)),$(history),$(if $(filter soak,$(KIND)),MINUTES='$(MINUTES)' scripts/test/soak,bin/lbbench lab $(or $(KIND),hostile) $(rounds))) $(ARGS)

sim: ## run the engine's simulations with many seeds; make sim COUNT=1000, make sim SEED=42, make sim TEST=cluster
	@SEED='$(SEED)' COUNT='$(COUNT)' BASE='$(BASE)' THREADS='$(THREADS)' TEST='$(TEST)' scripts/test/sim

test-long: ## run the tests of test and test-ci with all seeds, and those that take long
	@scripts/test/run $(if $(only),$(only) -Dlongboat.long,--long) $(ARGS)

test-etcd: build ## test the etcd API with Kubernetes and other real programs, which it installs; SUITE=Kubernetes runs one, AGAINST=etcd
	@SUITE='$(SUITE)' AGAINST='$(AGAINST)' scripts/test/test-etcd $(ARGS)

console-test: ## test the console in Debian's Chromium, minutes; PICTURES=target/pictures keeps pictures to copy into docs/pictures, TEST=ScreensTest runs one
	@PICTURES='$(PICTURES)' TEST='$(TEST)' scripts/test/console-test

races: ## let Lincheck interleave the threads of what they share, minutes; COUNT scenarios of each (5)
	@COUNT='$(or $(COUNT),5)' scripts/test/races

stress: ## let threads race for what they share, under jcstress; MODE=quick or tough, STRUCTURE=PinCount for one
	@MODE='$(MODE)' STRUCTURE='$(STRUCTURE)' scripts/test/stress

mutants: ## plant bugs in the engine, its disk and the access checks, and print which test finds each, and how fast
	@ROOM=access TEST=MutantsTest,AccessMutantsTest scripts/test/sim

museum: ## plant the published bugs of other systems, and print which simulation finds each, and how fast; minutes
	@COUNT='$(COUNT)' BASE='$(BASE)' scripts/test/museum

fuzz: ## coverage-guided fuzzing of the decoders, SECONDS=60 each; make fuzz TARGET=engine/ENTRY
	@SECONDS_EACH='$(or $(SECONDS),60)' TARGET='$(TARGET)' scripts/test/fuzz

##@ Package and release

dist: build ## make the packages in target/: archives with and without a Java runtime, a zip for Windows, a Debian package, an SBOM, SHA256SUMS
	@scripts/release/dist

site: target/built-server ## build the manual and the Javadoc as a website with search, in target/site
	@scripts/build/site

install-maven: ## put the Java libraries, with sources and Javadoc, into your local Maven repository
	@scripts/release/artifacts install $(ARGS)

artifacts: ## stage the Java libraries, with sources and Javadoc, in target/maven and as a bundle for Maven Central
	@scripts/release/artifacts stage $(ARGS)

test-packages: dist ## try each package outside the checkout, without Java on the path; ARGS=clone also tries make install from a clone
	@scripts/test/test-packages $(ARGS)

test-containers: dist ## run the Dockerfile's commands, the Compose file and the Helm chart in namespaces, without Docker
	@scripts/test/test-containers $(ARGS)

test-hosts: dist ## follow the guide to installation in an emulated Debian, and take a store to ARM and back; ARGS=debian or ARGS=arm does one
	@scripts/test/test-hosts $(ARGS)

test-windows: dist ## try the zip for Windows under Wine; ARGS='tutorial kills' does these steps
	@scripts/test/test-windows $(ARGS)

release-check: ## run every suite that .ci/run does not, for hours, and print one table; it resumes; ROWS='soak etcd' runs these, ARGS=--fresh all
	@scripts/release/release-check $(ARGS) $(ROWS)
