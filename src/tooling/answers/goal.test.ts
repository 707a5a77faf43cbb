import { expect, test } from "vitest"
import { goalOf } from "./goal.ts"
import { placesIn } from "./places.ts"
import { storedPathsText } from "./stored-paths.ts"

const manifests = [
  "kind: Service\nmetadata: {name: web}\n---\nkind: Deployment\nmetadata: {name: web}",
  "kind: StatefulSet\nmetadata: {name: db, namespace: shop}",
]

test("by default, every workload must run, and nothing is at stake", () => {
  const [web, db] = ["deployment('web')", "statefulSet('db', 'shop')"]
  expect(goalOf(manifests, [])).toMatchObject({
    expect: "running",
    points: 0,
    test: [{ survives: "Time" }],
    let: { app: web, running: `${web}.replicas > 0 && ${web}.rolledOut && ${db}.replicas > 0 && ${db}.rolledOut` },
  })
  expect(goalOf(["kind: Service"], [])).toMatchObject({ expect: "true", let: {} })
})

test("later fields replace earlier ones, and named values add up", () => {
  const goal = goalOf(manifests, ["stable: 1s\nlet: {a: x, running: own}", "stable: 2s\nlet: {a: z}"])
  expect([goal.stable, goal.let]).toEqual(["2s", { app: "deployment('web')", running: "own", a: "z" }])
})

test("an answer's messages belong to its top, its causes and its rows", () => {
  const markdown = [
    "# Why `Pending`?",
    "<!-- Also: `Pending`, `FailedScheduling` -->",
    "## No `cpu` left",
    "<!-- Also: `Insufficient cpu` -->",
    "## Without messages",
    "## Rarer messages",
    "| Message | Meaning |\n|---|---|\n| `Too many Pods!` | Full. <!-- Also: `pods exceeded` --> |",
  ].join("\n\n")
  const page = { answer: "pending", question: "Why Pending?" }
  expect(placesIn("pending", markdown)).toEqual([
    { ...page, part: "top", anchor: "", label: "", messages: ["Pending", "FailedScheduling"] },
    { ...page, part: "cause", anchor: "no-cpu-left", label: "No cpu left", messages: ["Insufficient cpu"] },
    {
      ...page,
      part: "row",
      anchor: "too-many-pods",
      label: "Too many Pods!",
      messages: ["Too many Pods!", "pods exceeded"],
    },
  ])
})

test("a stored path has four lines, without test IDs or its next step", () => {
  const path = {
    heading: "A",
    subject: "B",
    outcome: "C",
    html: '<p data-testid="x">a\nb</p><p class="path-next">\nc</p>',
  }
  expect(storedPathsText([path, path])).toBe("A\nB\nC\n<p>a&#10;b</p>\n\nA\nB\nC\n<p>a&#10;b</p>\n")
})
