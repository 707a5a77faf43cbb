import { describe, expect, test } from "vitest"
import { micros } from "../../../../core/base/time.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { translateMessage as t } from "../../../../messages/format.ts"
import type { GraphObject, Slot } from "../../../../worker/protocol/diagram.ts"
import type { NodeMarks, PodProgress, ProbeMark, SettingMark } from "../../../../worker/protocol/marks.ts"
import type { Direction } from "../../../../world/scenarios/direction.ts"
import { displayOf } from "../direction.ts"
import {
  deploymentOf,
  edgeOf,
  graphOf,
  hostOf,
  objectOf,
  podOf,
  rowsText,
  serviceOf,
  sheetOf,
  usersOf,
  type LevelName,
} from "../fixtures/facts.ts"
import type { Row } from "../layout/content.ts"
import { markRequestOf } from "../mark-request.ts"
import { cloudBalancerCard, portCard, portsCard, tunnelCard } from "../visits/entrance-cards.ts"
import { sourceCards } from "../visits/source-card.ts"
import { appearancesOf, type Appearance } from "./appearance.ts"
import { loadGauge, loadText } from "./load-gauge.ts"
import { memoryRow, memoryText } from "./memory-gauge.ts"
import { nodeMarkRows, nodeMarkSentences } from "./node-marks.ts"
import { objectCard, objectFrame, type ObjectCardOptions } from "./object-card.ts"
import { partOf } from "./parts.ts"
import { attachmentRows, attachmentTexts } from "./pod-attachments.ts"
import { podCard } from "./pod-card.ts"
import { probeRow, probeText } from "./pod-probes.ts"
import { progressRow, progressText } from "./pod-progress.ts"
import { countsText, slotsSpan } from "./slots.ts"

openCatalogue()

const appearanceOf = (object: GraphObject, more: Partial<Appearance> = {}): Appearance => ({
  object,
  colour: "blue",
  description: "",
  ...more,
})
const barIn = (row: Row) => row.flatMap(({ spans }) => spans).find(({ type }) => type === "bar")
const slot = (look: Slot["look"], more: Partial<Slot> = {}): Slot => ({ pod: "", look, ...more })

describe("a Pod's card", () => {
  const name = "web-5d7f8c9b4f-x2k4q"
  const head = `${name} | Pod <ready> Running 1/1`
  const pod = { node: "node-1", ip: "10.244.1.2", restarts: 2, standIn: false }
  const crashed = { look: "failed", status: "Error 0/1", problem: "It exited", pod } as const
  const starting = { type: "starting", stage: "pulling", step: 1, steps: 3 } as const
  const probe: ProbeMark = { id: "", kind: "liveness", state: "passing" }
  const cardOf = (more: Partial<GraphObject>, width = 400, detail?: LevelName, direction?: Direction) =>
    podCard(sheetOf(direction, detail), appearanceOf(podOf(name, "node-1", more)), width)

  test.each<[LevelName, number, Partial<GraphObject>, string]>([
    ["spacious", 400, {}, head],
    ["spacious", 180, {}, "web-…-x2k4q | Pod <ready> Running 1/1"],
    ["spacious", 90, {}, "web | -…-x2k4q <ready>"],
    ["spacious", 400, { version: "1.2.3-alpine.456" }, `${name} [1.2.3-alpin…] | Pod <ready> Running 1/1`],
    ["spacious", 400, { version: "2", revision: { number: 3, stage: "new" } }, head.replace(" |", " [new · rev 3] |")],
    ["spacious", 400, { version: "2", revision: { number: 3, stage: "current" } }, head.replace(" |", " [2] |")],
    ["spacious", 400, crashed, `${name} | Pod <failed> Error 0/1 [2 restarts] | <warning> It exited`],
    ["spacious", 400, { detail: { say: "noOwner" }, lastRestart: "Killed" }, `${head} | no owner | Killed`],
    ["spacious", 400, { placement: "needs ssd" }, head],
    [
      "spacious",
      400,
      { look: "starting", status: "Pending 0/1", progress: starting },
      `${name} | Pod <starting> Pending | Pulling the image <1/3>`,
    ],
    ["tight", 400, { version: "2" }, `${name} [2] <ready>`],
    ["tight", 400, crashed, `${name} [2 restarts] <failed> Error 0/1 | <warning> It exited`],
    ["dense", 150, crashed, "web-…-x2k4q <failed> | <warning> It exited"],
    ["dense", 400, { probes: [probe] }, `${name} <ready> | Liveness probe <passed>`],
    ["dense", 400, { memory: { used: 5, limit: undefined } }, `${name} <ready> | Memory in use 5Mi`],
    ["packed", 90, {}, "web | -x2k4q <ready>"],
    [
      "packed",
      400,
      { probes: [probe], memory: { used: 5, limit: 9 }, detail: "A", lastRestart: "B" },
      `${name} <ready>`,
    ],
  ])("at the level %s and a width of %i, with %j, reads %s", (detail, width, more, text) => {
    expect(rowsText(cardOf(more, width, detail).rows)).toBe(text)
  })

  test("has the facts that were asked for, also in its accessible name", () => {
    const facts = {
      labels: "app=web",
      ports: "80",
      requests: "",
      limits: "",
      priority: "",
      owner: "",
      images: "",
      digests: "",
    }
    const more = { facts, placement: "needs ssd", detail: { say: "requests", about: { amounts: "1" } } } as const
    const card = cardOf(more, 400, "spacious", { show: ["scheduling"], facts: ["ips", "labels", "requests", "limits"] })
    expect(rowsText(card.rows)).toBe(`${head} | IP 10.244.1.2 app=web requests none | needs ssd`)
    expect(card.description).toBe("IP 10.244.1.2. labels app=web. requests none.")
  })

  test("speaks its marks at every level of detail", () => {
    const readings = [{ label: { say: "user" }, value: "root", isRisky: true }] as const
    const card = cardOf({ progress: starting, probes: [probe], readings, memory: { used: 5, limit: 9 } }, 400, "packed")
    expect(card.description).toBe(
      "Pulling the image. Liveness probe passes. User: root. It uses 5 of at most 9 MiB of memory.",
    )
    expect([rowsText(card.rows), card.marks]).toEqual([
      `${name} <ready> | User [root] <warning>`,
      ["identity", "dashed"],
    ])
  })

  test("has an icon where there is room, and says that a placeholder's readiness is assumed", () => {
    expect([cardOf({}, 199).lead, cardOf({}, 200).lead]).toMatchObject([undefined, { icon: "pod" }])
    const { lead, rows } = cardOf({ pod: { ...pod, restarts: 0, standIn: true } })
    expect([lead, rowsText(rows)]).toMatchObject([{ icon: "placeholder" }, `${head} | ${t("pod>assumed")}`])
  })

  test("keeps the frame of a problem that a sibling states", () => {
    const { rows, marks } = podCard(sheetOf(), appearanceOf(podOf("web-0", "node-1", crashed)), 400, {
      showsProblem: false,
      showsNode: true,
    })
    expect([rowsText(rows), marks]).toEqual([
      "web-0 | Pod <failed> Error 0/1 [2 restarts] · node-1",
      ["identity", "problem"],
    ])
  })
})

describe("a Pod's marks", () => {
  const stopping = { type: "stopping", stage: "sigterm", until: micros(1), graceSeconds: 30 } as const
  const init = { type: "starting", stage: "init", step: 2, steps: 3, container: "setup" } as const

  test.each<[PodProgress, number, string]>([
    [init, 400, "Running init container setup <2/3>"],
    [init, 150, "Init container <2/3>"],
    [init, 10, "Init container"],
    [stopping, 400, "SIGTERM sent <countdown kill>"],
    [stopping, 190, "SIGTERM sent <countdown left>"],
    [stopping, 10, "SIGTERM <countdown bare>"],
    [{ ...stopping, stage: "preStop" }, 400, "preStop hook <countdown left>"],
    [{ type: "stopping", stage: "stopped", graceSeconds: 30 }, 400, "Containers stopped"],
  ])("the progress %j in %i pixels reads %s", (progress, room, text) => {
    expect(rowsText([progressRow(sheetOf(), progress, room)])).toBe(text)
  })

  test("progress is spoken without its countdown", () => {
    expect([init, stopping].map((progress) => progressText(t, progress))).toEqual([
      "Running init container setup",
      "SIGTERM was sent. SIGKILL follows when its grace period of 30 s ends",
    ])
  })

  test.each<[Partial<ProbeMark>, number, string, string]>([
    [{ state: "notRun" }, 400, "Readiness probe <open>", "Readiness probe has not run yet"],
    [{ container: "app" }, 10, "app: Readiness <failed>", "Readiness probe of app fails"],
    [
      { streak: { times: 2, threshold: 5 } },
      400,
      "Readiness probe <failed failed open open open> 2 of 5",
      "Readiness probe has failed 2 of 5 times in a row",
    ],
    [
      { state: "passing", streak: { times: 2, threshold: 6 } },
      400,
      "Readiness probe <passed> 2 of 6",
      "Readiness probe has passed 2 of 6 times in a row",
    ],
  ])("the probe %j in %i pixels reads %s", (more, room, text, spoken) => {
    const probe: ProbeMark = { id: "", kind: "readiness", state: "failing", ...more }
    const row = probeRow(sheetOf(), probe, room)
    expect([rowsText([row]), probeText(t, probe)]).toEqual([text, spoken])
    expect(row.at(-1)?.spans[0]).toMatchObject({ isFailing: probe.state === "failing" })
  })

  test.each<[Partial<SettingMark>, number, string, string]>([
    [{}, 400, "<file> /etc/app/mode [on]", '"on", current'],
    [{ isOutdated: true }, 400, "<file> /etc/app/mode [on] <notReady> outdated", '"on", outdated'],
    [{ isOutdated: true }, 200, "<file> mode [on] <notReady> outdated", '"on", outdated'],
    [{ isOutdated: true }, 160, "<file> mode [on] <notReady> old", '"on", outdated'],
    [{ content: { type: "secret" } }, 400, "<file> /etc/app/mode [***] current", "secret value, current"],
    [{ content: { type: "absent" } }, 400, "<file> /etc/app/mode [not set]", "not set, current"],
    [{ content: { type: "text", text: "" } }, 400, "<file> /etc/app/mode [empty]", '"", current'],
  ])("the setting %j in %i pixels reads %s", (more, room, text, spoken) => {
    const setting = {
      type: "file",
      name: "/etc/app/mode",
      content: { type: "text", text: "on" },
      isOutdated: false,
    } as const
    const marks = { settings: { shown: [{ ...setting, ...more }], omitted: 0 } }
    expect(rowsText(attachmentRows(sheetOf(), marks, room))).toBe(text)
    expect(attachmentTexts(t, marks).filter(Boolean)).toEqual([`File /etc/app/mode: ${spoken}`])
    expect(attachmentRows(sheetOf({}, "dense"), marks, room)).toEqual([])
  })

  test("storage lists its files, and is drawn only if it was picked", () => {
    const shown = [
      { type: "claim", name: "data", files: { shown: ["a", "b"], omitted: 1 } },
      { type: "layer", name: "", files: { shown: [], omitted: 0 } },
      { type: "hostPath", name: "logs" },
    ] as const
    const marks = { storage: { shown, omitted: 1 } }
    expect(rowsText(attachmentRows(sheetOf({ show: ["storage"] }), marks, 400))).toBe(
      "<disk> Claim data [a] [b] +1 | <container> Writable layer no files | <disk> hostPath logs | and 1 more",
    )
    expect(attachmentTexts(t, marks).filter(Boolean)).toEqual([
      "Claim data: a, b and 1 more",
      "Writable layer: no files",
      "hostPath logs",
      "and 1 more",
    ])
    expect(attachmentRows(sheetOf(), marks, 400)).toEqual([])
  })

  test.each([
    [89, 89, "blue"],
    [90, 90, "var(--not-ready)"],
    [120, 100, "var(--not-ready)"],
  ])("%i of 100 MiB fill the bar to %i in %s", (used, amount, colour) => {
    const memory = { used, limit: 100, container: "app" }
    const row = memoryRow(sheetOf(), memory, "blue")
    expect([rowsText([row]), barIn(row)]).toMatchObject([
      `Memory of app <bar> ${used} of 100Mi`,
      { scale: 100, parts: [{ amount, colour }] },
    ])
    expect(memoryText(t, memory)).toBe(`Its container app uses ${used} of at most 100 MiB of memory`)
  })

  test.each([
    [{ percent: 70, target: 50 }, [50, 20], 100, "70%", "is 70% of the request. The autoscaler's target is 50%"],
    [{ percent: 70 }, [70, 0], 200, "70%", "is 70% of the request"],
    [{ percent: 90, isOfCore: true as const }, [80, 10], 100, "90% of\u00a0one\u00a0core", "is 90% of one core"],
    [{}, [0, 0], 200, "?", "has not been measured yet"],
  ])("the load %j has the parts %j of %i", (more, amounts, scale, text, spoken) => {
    const load = { resource: "cpu", percent: undefined, target: undefined, ...more } as const
    const row = [loadGauge(sheetOf(), load, "blue")]
    expect(barIn(row)).toMatchObject({ scale, parts: amounts.map((amount) => ({ amount })) })
    expect([rowsText([row]), loadText(t, load)]).toEqual([`CPU <bar> ${text}`, `CPU usage ${spoken}`])
  })

  test("the worker is asked for every mark of the subject, and otherwise for faults", () => {
    expect(markRequestOf(displayOf())).toEqual({ probes: "faults", config: "faults", storage: "faults" })
    expect(markRequestOf(displayOf({ show: ["probes"], facts: ["dns", "limits"] }))).toEqual({
      probes: "all",
      readings: ["dns"],
      memory: "all",
    })
    expect(markRequestOf(displayOf({ show: ["nodes"], facts: ["usage"] }))).toEqual({ cpu: "all" })
  })
})

test("a node names its routes, its silence and two of the scheduler's reasons", () => {
  const marks: NodeMarks = {
    readings: [{ label: "10.244.2.0/24", value: { say: "via", about: { node: "node-2" } } }],
    isHeartbeatLate: true,
    rejections: [
      { workloads: ["a", "b", "c"], reasons: [{ say: "cpu" }, { say: "taint" }] },
      { workloads: ["d", "e"], reasons: [{ say: "other", text: "No GPU" }] },
      { workloads: ["f"], reasons: [{ say: "port" }] },
    ],
  }
  expect(rowsText(nodeMarkRows(sheetOf(), "node-1", marks)).split(" | ")).toEqual([
    "Routes to Pods",
    "10.244.2.0/24 [via node-2]",
    "No heartbeat for <silence>",
    "<refused> a, b, …: Not enough CPU Taint not tolerated",
    "<refused> d, e: No GPU",
    "and 1 more",
  ])
  expect(nodeMarkSentences(t, marks)).toBe(
    "10.244.2.0/24: via node-2. Its heartbeats are late. " +
      "The scheduler ruled it out for a, b, …: Not enough CPU. Taint not tolerated. " +
      "The scheduler ruled it out for d, e: No GPU.",
  )
  expect(rowsText(nodeMarkRows(sheetOf(), "node-1", { rejections: marks.rejections!.slice(1) }))).not.toContain("more")
  expect([rowsText(nodeMarkRows(sheetOf(), "node-1")), nodeMarkSentences(t)]).toEqual(["", ""])
})

describe("a controller's slots", () => {
  test("count each Pod once", () => {
    const slots = [
      slot("ready"),
      slot("starting", { isNew: true }),
      ...[1, 2].map(() => slot("notReady")),
      slot("starting", { isUnscheduled: true, isNew: true }),
      slot("failed"),
      slot("unknown"),
    ]
    expect(countsText(t, deploymentOf("web", { wanted: 8, slots }))).toBe(
      "8 wanted, 1 ready, 1 starting, 2 not ready, 1 without a node, 1 failing, 1 unreachable, 1 missing",
    )
    expect(countsText(t, deploymentOf("web", { wanted: 0, slots: [slot("ready")] }))).toBe("0 wanted, 1 ready")
  })

  test.each([
    [0, undefined],
    [3, 22],
    [30, 5],
    [31, undefined],
  ])("for %i Pods have a pitch of %s", (count, pitch) => {
    expect(slotsSpan(sheetOf(), { object: deploymentOf("web", { wanted: count, slots: [] }) })?.pitch).toBe(pitch)
  })
})

describe("the card of another object", () => {
  const slots = [slot("ready"), slot("unknown"), slot("starting", { isNew: true })]
  const web = deploymentOf("web", { status: "1/4 ready", count: "1/4", wanted: 4, slots, version: "2" })
  const service = serviceOf("web", { status: "2 endpoints", count: "2", detail: "80 → 80", address: "10.96.0.9:80" })
  const broken = { ...service, look: "failed", problem: "No Pods" } as const
  const claim = objectOf("PersistentVolumeClaim", "attachment", "data", { namespace: "shop", status: "Bound" })
  const slotted = "<ready failed starting empty>"

  test.each<[string, GraphObject, LevelName, ObjectCardOptions, Direction?]>([
    [`Deployment web [2] ${slotted} | 4 wanted, 1 ready, 1 starting, 1 unreachable, 1 missing`, web, "tight", {}],
    [`Deployment web ${slotted} 1/4 ready`, web, "dense", {}],
    [`web ${slotted} 1/4`, web, "snug", { isBrief: true, showsKind: false }],
    ["Deployment web <terminating> 1/4 ready", { ...web, look: "terminating" }, "spacious", {}],
    ["Service web <ready> 2 endpoints | 80 → 80", service, "spacious", { isBrief: true }],
    ["Service web <ready> 2", service, "snug", { isBrief: true }],
    ["Service web <ready> 2 | IP 10.96.0.9 | 80 → 80", service, "snug", { isBrief: true }, { facts: ["ips", "ports"] }],
    ["Service web <failed> | 80 → 80 | <warning> No Pods", broken, "snug", {}],
    ["Service web <failed> | <warning> No Pods", broken, "tight", {}],
    ["PVC data · shop <ready> Bound", claim, "spacious", { width: 100 }],
    ["PersistentVolumeClaim data <ready> Bound", claim, "spacious", { showsNamespace: false }],
    ["Deployment web <ready> | <notReady> OutOfSync A | B", deploymentOf("web", { drift: ["A", "B"] }), "packed", {}],
  ])("reads %s", (text, object, detail, options, direction) => {
    expect(rowsText(objectCard(sheetOf(direction, detail), appearanceOf(object), options).rows)).toBe(text)
  })

  test.each<[Partial<GraphObject>, string[]]>([
    [{}, []],
    [{ missing: true }, ["problem", "dashed"]],
    [{ revision: { number: 2, stage: "new" } }, ["tint"]],
    [{ revision: { number: 1, stage: "retired" } }, ["dashed"]],
    [{ look: "terminating", problem: "Stuck" }, ["problem", "dashed"]],
  ])("with %j has the marks %j", (more, marks) => {
    expect(objectFrame(appearanceOf(serviceOf("web", more), { colour: undefined })).marks).toEqual(marks)
  })

  test("belongs to a part of the diagram", () => {
    const objects = [
      claim,
      { ...claim, kind: "ServiceAccount" },
      { ...claim, kind: "Secret" },
      service,
      web,
      podOf("a"),
    ]
    expect(objects.map(partOf)).toEqual(["storage", "rbac", "config", "services", "workloads", undefined])
  })
})

test("an object's appearance has its version and its relations in words", () => {
  const [old, next] = [
    podOf("web-1", "node-1", { version: "1" }),
    podOf("web-2", "", { version: "2", versionIndex: 1 }),
  ]
  const web = deploymentOf("web", { status: "1/2", version: "2", wanted: 2, slots: [slot("ready")] })
  const [service, db] = [serviceOf("web", { status: "Up" }), podOf("db-1", "node-1", { version: "1" })]
  const edges = [edgeOf(service, "selects", old), edgeOf(service, "selects", next, "inactive")]
  const calls = [{ from: old.key, to: db.key, isFailing: true }]
  const appearances = appearancesOf(t, graphOf([old, next, web, service, db], { edges, calls }))
  const [ofOld, ofNext, ofWeb, ofService, ofDb] = appearances.values()
  expect([ofOld, ofWeb, ofService].map((each) => each?.description)).toEqual([
    "Pod web-1 in default: Running 1/1. On node-1. Its calls to Pod db-1 fail. Version 1.",
    "Deployment web in default: 1/2. 2 wanted, 1 ready, 1 missing. Version 2.",
    "Service web in default: Up. It selects Pod web-1. It selects Pod web-2, which is not a ready endpoint.",
  ])
  expect([ofOld, ofNext, ofDb].map((each) => each?.colour)).toEqual([0, 1, 0].map((i) => `var(--identity-${i})`))
  expect([ofService?.colour, ofWeb?.slotColours]).toEqual([undefined, [ofOld?.colour]])
  expect([ofOld?.hasOtherVersions, ofDb?.hasOtherVersions]).toEqual([true, false])
})

describe("the senders of requests", () => {
  const browser = usersOf([], { id: "browser", type: "browser", lost: "most", rate: undefined as never })
  const group = usersOf([], { id: "users:api", target: "api", rate: 0 })
  const cardsOf = (sources: ReturnType<typeof usersOf>[], width: number, direction?: Direction) =>
    sourceCards(sheetOf(direction), { sources, hosts: [hostOf("users", { role: "users" })], named: [] }, width)

  test.each<[ReturnType<typeof usersOf>[], number, Direction, string[]]>([
    [[usersOf([])], 900, {}, ["<users> Visitors 5 req/s <served> <lost>"]],
    [[usersOf([])], 250, {}, ["<users> Visitors 5 req/s | <served> <lost>"]],
    [[usersOf([])], 900, { show: ["users"] }, ["<users> Visitors <served> <lost>"]],
    [[usersOf([])], 900, { show: ["nodes"] }, []],
    [[], 900, {}, []],
    [[], 900, { show: ["users"] }, ["<users> Visitors none yet"]],
    [[browser], 900, { show: ["users", "routes"] }, ["<laptop> Your browser → web <served> <lost>"]],
    [[browser, usersOf([])], 480, {}, ["<laptop> Your browser", "<users> Visitors 5 req/s <served> <lost>"]],
    [[browser, usersOf([])], 479, {}, ["<laptop>", "<users> Visitors 5 req/s <served> <lost>"]],
    [
      [usersOf([]), group],
      1200,
      { show: ["users"] },
      ["<users> Visitors → web 5 req/s | <served> <lost>", "<users> Visitors → api stopped | <served> <lost>"],
    ],
    [[usersOf([]), group], 439, {}, ["<users> web | <served> | <lost>", "<users> api | <served> | <lost>"]],
  ])("have cards that fit their row: %#", (sources, width, direction, texts) => {
    expect(cardsOf(sources, width, direction).map(({ rows }) => rowsText(rows))).toEqual(texts)
  })

  test("raise an alert only if most of their counted requests are lost", () => {
    expect(cardsOf([usersOf([], { lost: "most" }), { ...group, lost: "some" }, browser], 900)).toMatchObject([
      { marks: ["alert"], selects: undefined, description: "Visitors: requests to web. 5 req/s. Most are being lost." },
      { marks: [], selects: "users" },
      { marks: [], selects: "laptop" },
    ])
  })
})

test("the ways into the cluster say whether they work", () => {
  const service = "services/default/web"
  const tunnel = { type: "tunnel", id: "t", port: 8080, pod: "pods/default/web-1", isOpen: true } as const
  const balancer = { type: "balancer", id: "b", service, address: "203.0.113.1" } as const
  const port = { type: "node-port", id: "p", service, node: "node-1", port: 30080 } as const
  const cards = [
    tunnelCard(sheetOf(), tunnel),
    tunnelCard(sheetOf(), { ...tunnel, isOpen: false }),
    cloudBalancerCard(sheetOf(), balancer),
    cloudBalancerCard(sheetOf({}, "tight"), { ...balancer, address: "" }),
    portCard(sheetOf(), port, true),
    portCard(sheetOf(), port, false),
    portsCard(sheetOf(), port),
  ]
  expect(cards.map(({ rows, frame, marks, selects }) => [rowsText(rows), frame, marks?.join(), selects])).toEqual([
    ["<tunnel> localhost:8080 | port-forward: a tunnel to one Pod", "card", "strong", tunnel.pod],
    ["<tunnel> localhost:8080 | The tunnel has closed", "card", "problem,dashed", "laptop"],
    ["<load-balancer> Load balancer | 203.0.113.1", "card", "strong", service],
    ["<load-balancer> Load balancer not created: <pending>", "tray", "strong", service],
    ["30080", "port", "leader", service],
    ["30080", "port", "", service],
    ["Port 30080 on every node", "port", "leader", service],
  ])
  expect(cards[0]?.description).toMatch(/It leads to web-1\.$/)
})
