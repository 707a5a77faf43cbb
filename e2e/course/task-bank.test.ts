import { describe, expect, test } from "vitest"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { builtinLessons } from "../../src/cli/lesson-folders.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { readScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import { readScenario } from "../../src/world/scenarios/script/scenario.ts"
import { exams } from "../../src/messages/exams.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import {
  drawnSelections,
  guidedNameOf,
  nameOf,
  parseGuidedName,
  parseName,
} from "../../src/teaching/practice/tasks/code.ts"
import { domainsOf, examNames, tracks, trackTitles } from "../../src/teaching/practice/tasks/curriculum.ts"
import { drawTasks } from "../../src/teaching/practice/tasks/draw.ts"
import { generateTaskSet } from "../../src/teaching/practice/tasks/generate.ts"
import { generateGuidedTask } from "../../src/teaching/practice/tasks/guided.ts"
import { leastFamiliar } from "../../src/teaching/practice/tasks/schedule.ts"
import { variantsOf } from "./task-variants.ts"

const bank = loadBank()
const seeds = Array.from({ length: 200 }, (_, seed) => seed)
const alone = (id: string, seed: number) => generateTaskSet(bank, { kind: "practice", ids: [id], edition, seed })

describe("the task bank @slow", () => {
  test("has at least 100 tasks", () => {
    expect(bank.length).toBeGreaterThanOrEqual(100)
  })

  test("has a hint for every task", () => {
    expect(bank.map(({ id }) => id).filter((id) => !alone(id, 1).tasks[0]!.fields.hint)).toEqual([])
  })

  test("covers every CKAD and CKA competency", () => {
    const all = Object.entries({ ...exams["CKAD"], ...exams["CKA"] }).flatMap(([domain, names]) =>
      names.map((name, i) => ({ id: `${domain}.${i + 1}`, name })),
    )
    const covered = new Set(bank.flatMap(({ competencies }) => competencies))
    const missing = all.filter(({ id }) => !covered.has(id)).map(({ name }) => name)
    expect(missing).toEqual([])
  })

  test("has a test for each track of the course, except those outside the certifications", () => {
    const titles = readFileSync(join(builtinLessons, "index.yaml"), "utf8").match(/(?<=^- title: ).*/gm)
    expect([...Object.values(trackTitles), "Under the hood", "Delivery and monitoring", "Projects"]).toEqual(
      expect.arrayContaining(titles ?? []),
    )
    for (const track of tracks)
      for (const seed of seeds) expect(drawTasks(bank, { kind: "test", track, edition, seed }), track).toHaveLength(6)
  })

  test("every file that a statement names is also in its task's setup, checks or solution", () => {
    const unused = bank.flatMap((task) => {
      const { text, ...others } = variantsOf(task)[0]!.tasks[0]!.fields
      const names = text.match(/(?<=`~?\/[^` ]*\/)[\w.-]+(?=`)/g) ?? []
      return names.filter((name) => !JSON.stringify(others).includes(name)).map((name) => `${task.id}: ${name}`)
    })
    expect(unused).toEqual([])
  })

  test("every variant of every task is a valid scenario, and the variables change the answer", () => {
    for (const task of bank) {
      const variants = variantsOf(task)
      for (const { scenario } of variants)
        expect(
          readScenarioFile(scenario, () => undefined),
          task.id,
        ).not.toHaveProperty("problems")
      const answers = variants.map(({ tasks }) =>
        JSON.stringify(
          tasks.map(({ fields }) => [fields.solution, fields.let, fields.guard, fields.checks, fields.explanation]),
        ),
      )
      expect(new Set(answers).size, task.id).toBeGreaterThan(1)
    }
  })
})

describe.each(examNames)("a generated %s exam @slow", (exam) => {
  const draws = seeds.map((seed) => drawTasks(bank, { kind: "exam", exam, edition, seed }))

  test("has the curriculum's weights for every seed", () => {
    for (const drawn of draws)
      for (const { title, weight, taskCount } of domainsOf[exam]) {
        const own = drawn.filter(({ domain }) => domain === title)
        expect([own.length, own.reduce((sum, { points }) => sum + points, 0)], title).toEqual([taskCount, weight])
      }
  })

  test("has several checks in more than three quarters of its tasks, whichever are drawn", () => {
    const isCandidate = ({ alone, competencies }: (typeof bank)[number]): boolean =>
      !alone && competencies.some((each) => domainsOf[exam].some(({ id }) => each.startsWith(id)))
    const singles = bank.filter((task) => isCandidate(task) && alone(task.id, 1).tasks[0]!.fields.checks.length === 1)
    expect(singles.length, singles.map(({ id }) => id).join()).toBeLessThan(draws[0]!.length / 4)
  })

  test("names each task's host and namespace, and no context", () => {
    const { scenario, tasks } = generateTaskSet(bank, { kind: "exam", exam, edition, seed: 1 })
    const headings = tasks.map(
      ({ namespace, fields }) => `Host: \`ssh ${fields.host ?? "client"}\` Namespace: \`${namespace}\``,
    )
    expect(scenario.match(/Host: `.*\s+Namespace: .*/g)?.map((each) => each.replace(/\s+/g, " "))).toEqual(headings)
    expect(scenario).not.toContain("use-context")
  })

  test("has other tasks for every seed", () => {
    const sets = draws.map((drawn) => String(drawn.map(({ task }) => task.id).toSorted()))
    expect(new Set(sets).size).toBe(seeds.length)
  })

  test("is a valid scenario", () => {
    const { scenario } = generateTaskSet(bank, { kind: "exam", exam, edition, seed: 1 })
    expect(readScenarioFile(scenario, () => undefined)).not.toHaveProperty("problems")
  })

  test("repeats at most two tasks of the learner's first one", () => {
    const met = draws[0]!.map(({ task }) => task.id)
    const attempts = met.map((task) => ({ task, passed: true, endedAt: 0 }))
    const next = drawTasks(bank, leastFamiliar(bank, { kind: "exam", exam, edition, seed: 0 }, attempts))
    expect(next.filter(({ task }) => met.includes(task.id)).length).toBeLessThanOrEqual(2)
  })

  test("has tasks that keep their text when they are reopened for practice", () => {
    const set = { kind: "exam", exam, edition, seed: 1 } as const
    for (const [i, { fields, nodes }] of generateTaskSet(bank, set).tasks.entries()) {
      const code = parseGuidedName(guidedNameOf({ set, number: i + 1 }))!
      const text = nodes.reduce((each, node, j) => each.replaceAll(node, `node-${3 + j}`), fields.text.trimEnd())
      expect(readScenarioFile(generateGuidedTask(bank, code), () => undefined)).toMatchObject({
        scenario: { script: { practice: true, tasks: [{ text }] } },
      })
    }
  })

  test("stays the same when a later edition adds tasks", () => {
    const grown = [...bank.map((task) => ({ ...task, id: `${task.id}-2`, edition: edition + 1 })), ...bank]
    const code = { kind: "exam", exam, edition, seed: 7 } as const
    expect(generateTaskSet(grown, code).scenario).toBe(generateTaskSet(bank, code).scenario)
  })
})

test("a released task whose title contradicted it is shown with today's title @slow", () => {
  const { scenario } = generateTaskSet(loadBank(1), {
    kind: "practice",
    ids: ["pod-anti-affinity"],
    edition: 1,
    seed: 1,
  })
  const file = readScenarioFile(scenario, () => undefined)
  const { title } = alone("pod-anti-affinity", 1).tasks[0]!.fields
  expect("scenario" in file && readScenario(file.scenario.script)).toMatchObject({
    play: { taskList: { tasks: [{ title }] } },
  })
})

describe("the name of a task set @slow", () => {
  test.each([...drawnSelections, { kind: "practice", ids: ["canary", "rollback"] } as const])(
    "is read back: %j",
    (selection) => {
      const code = { ...selection, edition, seed: 48_213 }
      expect(parseName(nameOf(code))).toEqual(code)
    },
  )

  test.each(["ckad", "ckad-z1", "ckad-a9999999999", "ckad-a1_canary", "practice-a1", "test-none-a1"])(
    "is not %s",
    (name) => {
      expect(parseName(name)).toBeUndefined()
    },
  )

  test("must name tasks that exist and fit together", () => {
    expect(() => alone("nothing", 1)).toThrow('There is no task named "nothing".')
    expect(() => drawTasks(bank, { kind: "practice", ids: ["canary", "canary"], edition, seed: 1 })).toThrow(
      "cannot share",
    )
  })
})
