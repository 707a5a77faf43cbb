import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { translateMessage as t } from "../../../../messages/format.ts"
import type { MachineFile, MachinePart, MachineProcess } from "../../../../worker/protocol/machine.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import { boxText, hostOf, rowsText, sheetOf } from "../fixtures/facts.ts"
import { wiringOf } from "../layout/wiring.ts"
import { fileCard, processCard } from "./cards.ts"
import { chooserId, machineSubject } from "./layout.ts"
import { callLinks } from "./links.ts"

openCatalogue()

const processOf = (name: string, more: Partial<MachineProcess> = {}): MachineProcess => ({
  name,
  type: "service",
  condition: "running",
  lines: [],
  calls: [],
  ...more,
})
const fileOf = (path: string, more: Partial<MachineFile> = {}): MachineFile => ({
  path,
  type: "file",
  use: "read",
  lines: [],
  ...more,
})

describe("a process's card", () => {
  const cardOf = (more: Partial<MachineProcess>, host: Partial<HostView> = {}) =>
    processCard(sheetOf(), hostOf("a", host), processOf("kubelet", more), false)
  const noManifest = { type: "staticPod", condition: "absent" } as const

  test.each<[string, string, Partial<MachineProcess>, Partial<HostView>?]>([
    ["systemd kubelet <ready> running", "", { restarts: 2 }],
    ["systemd kubelet <ready> [v1.36.1] | Does not start at boot", "", { version: "v1.36.1", isDisabled: true }],
    ["systemd kubelet <terminating> stopped", "dashed", { version: "v1.36.1" }, { condition: "down" }],
    [`systemd kubelet <notReady> ${t("process>hung")}`, "problem,dashed", {}, { condition: "hung" }],
    ["systemd kubelet <failed> exited, restart 2", "problem,dashed", { condition: "ended", restarts: 2 }],
    ["systemd kubelet not installed", "dashed", { condition: "absent" }],
    ["Static Pod kubelet no manifest", "problem,dashed", noManifest],
    ["Static Pod kubelet no manifest", "dashed", noManifest, { processes: [{ name: "kubelet", condition: "ended" }] }],
  ])("reads '%s' with the marks '%s'", (text, marks, process, host) => {
    const card = cardOf(process, host)
    expect([rowsText(card.rows), card.marks?.join()]).toEqual([text, marks])
  })

  test("has its settings and the end of its error, and speaks all of it", () => {
    const error =
      "failed to run Kubelet: failed to load the configuration: open /var/lib/kubelet/config.yaml: no such file"
    const lines = [{ label: { say: "swap" }, value: { say: "on" }, tag: "new", isWarning: true }] as const
    const calls = [true, false].map((isWorking) => ({ to: `a/${isWorking}`, isWorking }))
    const { rows, description } = cardOf({ error, lines, calls })
    expect(rowsText(rows.slice(1))).toBe(
      "Swap <warning> on [new] | <warning> failed to load the configuration: open config.yaml: no such file",
    )
    expect(description).toBe(`systemd kubelet: running. Swap on new. Uses a/true. Cannot use a/false. ${error}.`)
  })

  test("has the colour of its minor release, and selects its machine if it has no inspector", () => {
    const colours = ["v1.35.0", "v1.36.0", "v1.36.4", undefined].map((version) => cardOf({ version }).colour)
    expect(colours).toEqual(["var(--identity-2)", "var(--identity-0)", "var(--identity-0)", undefined])
    expect([cardOf({}).selects, cardOf({ name: "Kernel" }).selects]).toEqual([undefined, "a"])
  })
})

test.each<[string, string, Partial<MachineFile>, boolean?]>([
  ["<file> /etc/kubernetes/a.yaml", "", { path: "/etc/kubernetes/a.yaml" }],
  ["/etc/kubernetes/ | <file> ab.yaml", "", { path: "/etc/kubernetes/ab.yaml" }],
  ["<disk> /a/", "", { type: "directory" }],
  ["<file> /a | Does not exist", "dashed", { type: "absent" }],
  ["<file> /a | <warning> Does not exist", "problem,dashed", { type: "absent", use: "missing" }],
  ["<file> /a | <warning> No volume mounts this path", "problem", { use: "unmounted" }],
  ["<file> /a | <warning> The volume pki has no volumeMount", "problem", { use: "unmounted", volume: "pki" }],
  ["<file> /a | <warning> Not in force until a restart", "", { use: "changed" }],
  ["<file> /a | <warning> A reboot will set this", "", { use: "changed" }, true],
])("a file's card reads '%s' with the marks '%s'", (text, marks, more, isOfKernel = false) => {
  const card = fileCard(sheetOf(), "a", fileOf("/a", more), isOfKernel)
  expect([rowsText(card.rows), card.marks?.join()]).toEqual([text, marks])
})

describe("the layout", () => {
  const parts: MachinePart[] = [
    {
      processes: [processOf("kubelet")],
      files: [fileOf("/etc/kubelet.yaml"), fileOf("/var/log/a", { use: "written" })],
    },
    { processes: [processOf("etcd"), processOf("scheduler")], files: [fileOf("/etc/manifests")] },
  ]
  function draw(width: number, names = ["a"], own = parts, hasChooser = false) {
    const sheet = sheetOf({}, "spacious", width)
    const machines = names.map((name) => ({ name, parts: own, host: hostOf(name) }))
    const drawing = machineSubject(machines, hasChooser).draw(sheet)
    const edges = (id: string) => {
      const { x, y, width: across, height } = sheet.rects.get(id)!
      return { left: x, top: y, right: x + across, bottom: y + height }
    }
    const { wires } = wiringOf({ ...drawing, boxes: sheet.boxes, rects: sheet.rects }, undefined)
    return { ...drawing, wires, sheet, edges }
  }
  const ids = [
    "a",
    "a:disk",
    "a/kubelet",
    "a/etcd",
    "a/scheduler",
    "a:/etc/kubelet.yaml",
    "a:/var/log/a",
    "a:/etc/manifests",
  ]

  test("in a wide pane has each process above its files", () => {
    const { edges, height, sheet, wires } = draw(900)
    const [memory, disk, kubelet, etcd, scheduler, config, log, manifests] = ids.map(edges)
    expect([memory!.left, memory!.top, height - disk!.bottom]).toEqual([16, 16, 16])
    expect(884 - memory!.right).toBeOneOf([0, 1, 2])
    expect(disk).toMatchObject({ left: 16, right: memory!.right, top: memory!.bottom + 20 })
    expect(kubelet).toMatchObject({ left: 26, top: etcd!.top, bottom: memory!.bottom - 10 })
    expect(scheduler).toMatchObject({ left: kubelet!.right + 20, top: etcd!.bottom + 8, bottom: kubelet!.bottom })
    expect([config, log, manifests]).toMatchObject(
      [26, config!.right + 8, scheduler!.left].map((left) => ({ left, top: disk!.top + 10 })),
    )
    expect(kubelet!.right - log!.right).toBeOneOf([0, 1, 2])
    const headings = sheet.boxes.filter(({ frame }) => frame === "none")
    expect(headings.map(boxText)).toEqual(["a In memory until a reboot", "<disk> Disk Survives a reboot"])
    expect(headings[1]?.rect.y).toBe(config!.bottom + 8)
    expect(wires.map(({ points }) => points.map(({ y }) => y))).toEqual([
      [config!.top, kubelet!.bottom],
      [kubelet!.bottom, log!.top],
      [manifests!.top, scheduler!.bottom],
    ])
    expect(wires.map(({ from, to }) => `${from} → ${to}`)).toEqual([
      "a:/etc/kubelet.yaml → a/kubelet",
      "a/kubelet → a:/var/log/a",
      "a:/etc/manifests → a/scheduler",
    ])
  })

  test("in a narrow pane has each process beside its files, without notes or labels", () => {
    const { edges, height, sheet, wires } = draw(442)
    const [memory, disk, kubelet, etcd, scheduler, config, log, manifests] = ids.map(edges)
    expect([memory, disk]).toEqual([
      { left: 16, right: 200, top: 16, bottom: height - 16 },
      { left: 210, right: 426, top: 16, bottom: height - 16 },
    ])
    expect(kubelet).toEqual({ left: 26, right: 190, top: config!.top, bottom: log!.bottom })
    expect([etcd!.top, manifests!.top, memory!.bottom]).toEqual([
      log!.bottom + 20,
      log!.bottom + 20,
      scheduler!.bottom + 10,
    ])
    expect(sheet.boxes.filter(({ frame }) => frame === "none").map(boxText)).toEqual(["a", "<disk> Disk"])
    expect(wires[0]).toMatchObject({ label: undefined, points: [{ x: 220 }, { x: 190 }] })
  })

  test("has machines side by side where they fit, and otherwise above each other", () => {
    const [wide, narrow] = [1500, 442].map((width) => draw(width, ["a", "b"]))
    expect([wide!.width, wide!.edges("b")]).toMatchObject([1200, { left: wide!.edges("a").right + 16, top: 16 }])
    expect(narrow!.edges("b")).toMatchObject({ left: 16, top: narrow!.edges("a").bottom + 16 })
  })

  test.each([900, 200])("in %i pixels has no disk without files, and leaves room for the chooser", (width) => {
    const { edges, sheet, height } = draw(
      width,
      ["a"],
      [0, 1].map((i) => ({ processes: [processOf(`containerd-${i}`)], files: [] })),
      true,
    )
    expect([sheet.rects.has("a:disk"), edges("a").top, height]).toEqual([
      false,
      edges(chooserId).bottom + 6,
      edges("a").bottom + 16,
    ])
  })

  test.each<[Partial<MachineFile>, Partial<MachineProcess>, string | undefined, string?]>([
    [{}, {}, "active", "read"],
    [{ use: "written" }, {}, "active", "written"],
    [{}, { type: "kernel" }, "active", "read at boot"],
    [{ volume: "pki" }, {}, "active", "volume pki"],
    [{}, { condition: "ended" }, "inactive"],
    [{ use: "changed" }, {}, "inactive"],
    [{ use: "missing" }, {}, "broken"],
    [{ use: "unmounted" }, {}, "broken"],
    [{ use: "unused" }, {}, undefined],
  ])("the wire of the file %j to the process %j is %s", (file, process, state, label) => {
    const [wire] = draw(900, ["a"], [{ processes: [processOf("p", process)], files: [fileOf("/a", file)] }]).wires
    expect([wire?.state, wire?.label, wire?.isBlocked ?? false]).toEqual([state, label, state === "broken"])
  })

  test("draws a call to a file or to a process that stands alone", () => {
    const calls = ["a/kubelet", "a/etcd", "a:/etc/manifests"].map((to, i) => ({ to, isWorking: i === 0 }))
    const processes = [processOf("up", { calls }), processOf("down", { condition: "ended", calls: calls.slice(0, 1) })]
    expect(callLinks([{ name: "a", parts: [...parts, { processes, files: [] }] }])).toMatchObject([
      { from: "a/up", to: "a/kubelet", state: "active", isBlocked: false },
      { from: "a/up", to: "a:/etc/manifests", state: "broken", isBlocked: true },
      { from: "a/down", to: "a/kubelet", state: "inactive", isBlocked: false },
    ])
  })
})
