import * as fc from "fast-check"
import { expect, test } from "vitest"
import { frontMatterShape as headShape } from "./front-matter.ts"
import { readLesson } from "./lesson.ts"

const head = `id: silent-node
title: The node that stopped calling home
minutes: 12
scenario: scenario.yaml
goal:
  id: recovered
  expect: "true"
`
const body = `
Every node calls home, \`{{ victim }}\` too. Read a_b_c:d and 2 * 3 * 4.

:::mark{#before}
:::
:::predict{#first answer="b"}
The kubelet of {{ victim }} goes silent. What happens first?
- a: Its Pods are deleted
- b: The node turns **Unknown**
:::
:::predict{#long measure="since('before')" unit="seconds"}
After how long?
:::
:::run{until="node(victim).ready == 'Unknown'"}
Watch its ring.
:::
:::explain{for="first"}
Nobody asks the node. The controller waited {{ nodeMonitorGracePeriod }}.
:::
:::explain{for="long"}
:::
[Go back](#before), and do better.
:::check{goal="recovered"}
Three Pods elsewhere within two minutes.
:::
:::hint
Which object changes every few seconds?
:::
:::debrief
The **controller** noticed.
:::
`
const scenario = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: silent-node}
spec:
  params: {victim: {value: node-2}}
`
const read = (text: string, more = "") => readLesson({ "lesson.md": text, "scenario.yaml": scenario + more })
const problemsOf = (text: string): readonly string[] => {
  const lesson = read(text)
  return "problems" in lesson ? lesson.problems.map(({ line, field, message }) => `${line} ${field}: ${message}`) : []
}

test("gives the runner a lesson's manifests only if it uses ORRERY_ variables", () => {
  const givenWith = (variable: string) => {
    const pod = `{apiVersion: v1, kind: Pod, spec: {containers: [{env: [{name: ${variable}, value: "1"}]}]}}`
    const lesson = read(`---\n${head}---\n\`\`\`yaml\n${pod}\n\`\`\`\n${body}`)
    return "problems" in lesson ? lesson.problems : lesson.script.givenManifests
  }
  expect(givenWith("ORRERY_EXIT_CODE")).toEqual([expect.stringContaining("kind: Pod")])
  expect(givenWith("LEVEL")).toBeUndefined()
})

test("parses a lesson's text, expressions, predictions, checks and hints", () => {
  const lesson = read(`---\n${head}---\n${body}`)
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  const victim = { value: "victim" }
  expect(lesson.steps).toEqual([
    {
      type: "words",
      blocks: [
        {
          type: "paragraph",
          words: ["Every node calls home, ", { type: "code", text: [victim] }, " too. Read a_b_c:d and 2 * 3 * 4."],
        },
      ],
    },
    { type: "mark", id: "before", blocks: [] },
    {
      type: "predict",
      id: "first",
      unit: "",
      truth: "b",
      blocks: [{ type: "paragraph", words: ["The kubelet of ", victim, " goes silent. What happens first?"] }],
      choices: [
        { id: "a", words: ["Its Pods are deleted"] },
        { id: "b", words: ["The node turns ", { type: "strong", words: ["Unknown"] }] },
      ],
    },
    {
      type: "predict",
      id: "long",
      unit: "seconds",
      truth: { value: "since('before')" },
      blocks: [{ type: "paragraph", words: ["After how long?"] }],
      choices: [],
    },
    {
      type: "run",
      until: "node(victim).ready == 'Unknown'",
      speed: 10,
      blocks: [{ type: "paragraph", words: ["Watch its ring."] }],
    },
    {
      type: "explain",
      for: "first",
      blocks: [
        {
          type: "paragraph",
          words: ["Nobody asks the node. The controller waited ", { value: "nodeMonitorGracePeriod" }, "."],
        },
      ],
    },
    { type: "explain", for: "long", blocks: [] },
    {
      type: "words",
      blocks: [{ type: "paragraph", words: [{ type: "link", to: "#before", words: ["Go back"] }, ", and do better."] }],
    },
    {
      type: "check",
      goal: "recovered",
      blocks: [{ type: "paragraph", words: ["Three Pods elsewhere within two minutes."] }],
      hints: [[{ type: "paragraph", words: ["Which object changes every few seconds?"] }]],
    },
    {
      type: "debrief",
      blocks: [{ type: "paragraph", words: ["The ", { type: "strong", words: ["controller"] }, " noticed."] }],
    },
  ])
})

test("parses a spotlight's button, and accepts only links to existing views", () => {
  const spotlight = (attributes: string): string =>
    `:::spotlight{on="{{ victim }}" ${attributes}}\n[Look](view:compare).\n:::\n`
  const lesson = read(
    `---\n${head}---\n${spotlight('asks="Crash me" line="kubectl delete node {{ victim }}"')}${spotlight('asks="Why am I here?"')}${body}`,
  )
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  const victim = { value: "victim" }
  const blocks = [{ type: "paragraph", words: [{ type: "link", to: "view:compare", words: ["Look"] }, "."] }]
  expect(lesson.steps.slice(0, 2)).toEqual([
    { type: "spotlight", on: [victim], wish: { words: "Crash me", line: ["kubectl delete node ", victim] }, blocks },
    { type: "spotlight", on: [victim], wish: { words: "Why am I here?" }, blocks },
  ])
  expect(
    problemsOf(`---\n${head}---\n${spotlight('line="kubectl delete node node-2"').replace("compare", "moon")}${body}`),
  ).toEqual([
    expect.stringContaining("11 : invalid link view:moon; expected https://"),
    "10 line: needs a button label in asks",
  ])
})

test("reports all errors at once, each with its line and field", () => {
  const wrongHead = head
    .replace("minutes: 12", "minutes: twelve\nhint: none")
    .replace("id: recovered", "id: Recovered!")
  expect(problemsOf(`---\n${wrongHead}---\n`)).toMatchInlineSnapshot(`
    [
      "5 hint: unknown field; valid fields are id, title, language, summary, exam, view, diagram, panels, needs, minutes, cluster, scenario, start, focus, fidelity, let, goal, goals, hints, recap, review",
      "4 minutes: must be a whole number from 1 to 600, not "twelve"",
      "8 goal.id: must be a name of lower case letters, digits and hyphens, not "Recovered!"",
    ]
  `)
  const wrongBody = body
    .replace(":::debrief", ":::farewell")
    .replace("{#before}", "{#before colour=red}")
    .replace('for="first"', 'for="last"')
    .replace("(#before)", "(#after)")
    .replace("- a: Its", "- Its")
    .replace("Watch its ring.", '<img src=x onerror="alert(1)">')
    .replace('until="node', "until='node")
  expect(problemsOf(`---\n${head}---\n${wrongBody}`)).toMatchInlineSnapshot(`
    [
      "13 colour: is unknown; mark takes id, view",
      "17 : a choice must start with its id and a colon: - a: Its Pods are deleted",
      "23 : invalid directive; check that its quotes and braces are closed",
      "38 : there is no directive farewell; there are mark, predict, run, explain, spotlight, check, requirement, attack, experiment, case, hint, debrief",
      "15 : no :::explain follows for this prediction",
      "26 for: no prediction or check last comes before its explanation",
      "31 : no mark after comes before this link to it",
    ]
  `)
})

test("appends the front matter's hints to the last goal", () => {
  const lesson = read(`---\n${head}hints: [Compare the Leases.]\n---\n${body}`)
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  const hints = lesson.steps.flatMap((step) => (step.type === "check" ? step.hints : []))
  expect(hints.flat()).toEqual([
    { type: "paragraph", words: ["Which object changes every few seconds?"] },
    { type: "paragraph", words: ["Compare the Leases."] },
  ])
})

test("reports conditions that can never hold and content that would never be shown", () => {
  const wrong = body
    .replace("node(victim).ready == 'Unknown'", "node(victim).ready")
    .replace(":::hint", ':::hint{for="recoverd"}')
    .replace(/:::check[^]*?\n:::\n/, "")
  expect(problemsOf(`---\n${head}recap: [first, lost]\n---\n${wrong}`)).toMatchInlineSnapshot(`
    [
      "6 goal: no :::check asks for recovered",
      "9 recap: lost is not a prediction of this lesson",
      "33 for: recoverd is not a goal in the front matter",
      "24 until: must be true or false, not node(victim).ready",
    ]
  `)
})

test("locates errors in expressions and in the scenario file", () => {
  expect(problemsOf(`---\n${head.replace('"true"', '"pods().sise() == 3"')}---\n${body}`)).toMatchInlineSnapshot(`
    [
      "8 goal.expect: undeclared reference to 'sise'",
    ]
  `)
  expect(
    problemsOf(
      `---\n${head}---\n${body.replace("{{ nodeMonitorGracePeriod }}", "{{ nodeMonitorGrace }}").replace("node(victim)", "node(vctim)")}`,
    ),
  ).toMatchInlineSnapshot(`
    [
      "27 : undeclared reference to 'nodeMonitorGrace', in nodeMonitorGrace",
      "23 : undeclared reference to 'vctim', in node(vctim).ready == 'Unknown'",
    ]
  `)
  const lesson = read(`---\n${head}---\n${body}`, "  timeline: [{name: a, at: 5, do: {pause: true}}]\n")
  expect("problems" in lesson && lesson.problems).toMatchInlineSnapshot(`
    [
      {
        "field": "spec.timeline[0].at",
        "file": "scenario.yaml",
        "line": 6,
        "message": "must be a duration such as 90s or 2m, not 5",
      },
    ]
  `)
})

test("rejects HTML, javascript: links and external images", () => {
  const hostile =
    "<img src=x onerror=alert(1)> and <b>more</b>\n\n[Look](javascript:alert(1)), ![at](https://example.com/spy.png)\n\n"
  expect(problemsOf(`---\n${head}---\n${hostile}${body}`)).toMatchInlineSnapshot(`
    [
      "10 : HTML is not supported; write a literal < as &lt;",
      "12 : invalid link javascript:alert(1); expected https://…, #MARK, glossary:TERM, path:TEXT, hops:TEXT, browser:URL, course:PATH or one of view:details, view:editor, view:browser, view:objects, view:events, view:terminal, view:traffic, view:compare, view:outline, diagram:cluster, diagram:application, diagram:pod, diagram:machine, diagram:control-plane, diagram:history, diagram:sequence, diagram:network, diagram:path, diagram:metrics",
      "12 : image https://example.com/spy.png not found; an image must be a file in the lesson's folder",
    ]
  `)
})

test("reads or rejects any input in bounded time, without prototype pollution @slow", async () => {
  const pieces = fc.constantFrom(
    ":::",
    "::",
    "predict",
    "{",
    "}",
    "{#a",
    'answer="b"',
    "\n",
    "\n\n",
    "- a: x",
    "> ",
    "    ",
    "*",
    "_",
    "`",
    "```",
    "[x](#before)",
    "[",
    "]",
    "<b>",
    "{{",
    "}}",
    "\u{e000}0\u{e001}",
    "__proto__=1",
    "&amp;",
    "\\",
    "|",
    "#",
    "---",
    "a",
  )
  await fc.assert(
    fc.property(fc.array(pieces, { maxLength: 60 }), (parts) => void read(`---\n${head}---\n${parts.join("")}`)),
    { numRuns: 200 },
  )
  const many = 20_000
  const floods = [
    ">".repeat(many),
    "- ".repeat(many / 2),
    "*a_ "
      .repeat(25)
      .concat("\n\n")
      .repeat(many / 102),
    "[".repeat(many),
    "*a_ ".repeat(many / 4),
    ":::a\n".repeat(many / 5),
    "{{".repeat(many / 2),
    "`".repeat(many),
    "<".repeat(many),
    `:::mark{#${"a".repeat(many)}}`,
  ]
  for (const flood of floods) expect(problemsOf(`---\n${head}---\n${flood}`).length).toBeGreaterThan(0)
  expect(problemsOf(`---\n${head}__proto__: {polluted: yes}\n---\n:::mark{#before __proto__="x"}\n:::`)).not.toEqual([])
  expect(({} as { polluted?: unknown }).polluted).toBeUndefined()
  expect(problemsOf(`---\na: &a [1]\n${"b: *a\n".repeat(3_000)}---\n`)).toHaveLength(1)
})

test("the published front matter schema matches the reader (update with `npx vitest run -u`)", async () => {
  const schema = {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Lesson",
    description: "The head of a lesson.md of Orrery, between its lines of ---.",
    ...headShape.schema,
  }
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot("../../../../public/schemas/lesson.json")
})

test("reads a lesson in the requested language if a translation exists", () => {
  const files = {
    "lesson.md": `---\n${head}---\n${body}`,
    "lesson.de.md": `---\n${head.replace("The node that stopped calling home", "Der verstummte Knoten")}---\n${body}`,
    "scenario.yaml": scenario,
  }
  expect(readLesson(files, "de")).toMatchObject({ title: "Der verstummte Knoten", language: "de" })
  expect(readLesson(files, "fr")).toMatchObject({ title: "The node that stopped calling home" })
  expect(readLesson(files, "fr")).not.toHaveProperty("language")
})

test("an empty directive need not be closed before the next one", () => {
  const read = (text: string): unknown =>
    readLesson({ "lesson.md": `---\n${head}---${text}`, "scenario.yaml": scenario })
  expect(read(body.replace("Watch its ring.\n:::\n", ""))).toEqual(read(body.replace("Watch its ring.\n", "")))
  expect(read(body.replace("ring.\n:::\n", "ring.\n"))).toMatchObject({
    problems: [{ message: expect.stringContaining("is not closed yet") }],
  })
})
