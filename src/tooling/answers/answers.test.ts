import { existsSync, readdirSync } from "node:fs"
import { describe, expect, test } from "vitest"
import { answerForMessage } from "../../teaching/answers/answer-for-message.ts"
import { answerFor } from "../../ui/stage/inspector/pod-answer.ts"
import { textOf } from "../manual/html.ts"
import { readText } from "../manual/sources.ts"
import { transcriptListing } from "./listing.ts"
import { answerPage, hasFigure, renderSection } from "./page.ts"
import { placesIn, rarerMessagesHeading } from "./places.ts"
import { answerNames, answersFolder, answersIndex, readAnswer } from "./read.ts"
import { readStoredPaths } from "./stored-paths.ts"

const answers = answerNames().map((name) => readAnswer(name))

test("the index lists every answer by its title", () => {
  expect(["README.md", "paths", ...answerNames().map((name) => `${name}.md`)].toSorted()).toEqual(
    readdirSync(answersFolder).toSorted(),
  )
  for (const { name, title } of answers)
    expect(readText(answersIndex).replaceAll("`", "")).toContain(`[${title}](${name}.md)`)
})

describe.each(answers)("$name", (answer) => {
  test("has two to four causes, each with evidence, in under 500 words", () => {
    const causes = answer.sections.filter(({ cause }) => cause)
    expect([2, 3, 4]).toContain(causes.length)
    expect(causes.filter(({ evidence }) => evidence.length === 0)).toEqual([])
    const article = /<article>[^]*<\/article>/.exec(answerPage(answer))?.[0] ?? ""
    const prose = article.replaceAll(/<section class="path".*?<\/section>|<table class="messages">[^]*?<\/table>/g, "")
    expect(textOf(prose).split(" ").length).toBeLessThan(500)
  })

  test("ends with a short table of rarer messages, and links to the test of a manifest", () => {
    expect(answer.sections.at(-2)?.heading).toBe(rarerMessagesHeading)
    const rows = answerPage(answer).match(/<tr id=.*/g) ?? []
    expect([3, 4, 5, 6, 7]).toContain(rows.length)
    for (const row of rows) {
      expect(row).toMatch(/^<tr id="[^"]+"><td><code[^<]*<\/code><\/td><td>.+<\/td><\/tr>$/)
      expect(textOf(row).split(" ").length, row).toBeLessThan(40)
    }
    expect(answerPage(answer).split('<a href="../?page=test"')).toHaveLength(2)
  })

  test("each of its messages leads to its own part of the page", () => {
    const page = answerPage(answer)
    for (const { anchor, messages } of placesIn(answer.name, readText(answer.path))) {
      if (anchor !== "") expect(page.split(` id="${anchor}"`), anchor).toHaveLength(2)
      for (const message of messages) {
        const found = answerForMessage(message.replaceAll("…", '"shop/web-0" at 10.0.3.7'))
        expect.soft([found?.answer, found?.anchor], message).toEqual([answer.name, anchor])
      }
    }
  })

  test("no cause's output leads to another of its causes", () => {
    for (const { heading, transcript } of answer.sections.filter(({ cause }) => cause)) {
      const found = answerForMessage(transcript.replaceAll(/^\$ .*/gm, ""))
      if (found?.answer === answer.name && found.part !== "top") expect.soft(found.label).toBe(heading)
    }
  })

  test("has a still of the diagram only if it has neither a figure nor a path", () => {
    const paths = readStoredPaths(answer)
    expect(answer.picture.href.endsWith(".webp")).toBe(!hasFigure(answer) && paths.size === 0)
    expect(answer.sections.map(({ heading }) => heading)).toEqual(expect.arrayContaining([...paths.keys()]))
    expect(answerPage(answer), "its policy blocks style attributes").not.toContain(' style="')
  })

  test("has its pictures, and the target of every link", () => {
    const linked = answer.sections.flatMap((section) => renderSection(answer, section).links.map(({ path }) => path))
    const pictures = answer.picture.href ? [`public/answers/pictures/${answer.name}.webp`] : []
    expect([...linked, ...pictures].filter((path) => !existsSync(path))).toEqual([])
    expect(answerPage(answer)).toMatch(/\?lesson=[^]*\?scenario=[^]*https:\/\/kubernetes\.io/)
  })
})

test("a diff that fits no file is refused", () => {
  const markdown = "# A\n## B\n```yaml\n# app.yaml\na: 1\n```\n```console\n$ true\n```\n```diff\n-a: 2\n+a: 3\n```"
  expect(() => readAnswer("a", markdown)).toThrow("lessons/answers/a.md: B: no file has the lines of the diff")
})

test("a transcript hides its filter, marks its evidence, and stays text", () => {
  const html = transcriptListing("$ kubectl describe x 2>&1 | grep Events\n  Events: <none>", ["<none>"])
  expect(html).toContain('<kbd data-note="excerpt">kubectl describe x\n</kbd><span>Events: <mark>&lt;none&gt;</mark>')
})

test.each([
  ["Pending", "pod-pending"],
  ["Init:ErrImagePull", "imagepullbackoff"],
  ["Init:CrashLoopBackOff", "stuck-in-init"],
  ["Error", "crashloopbackoff"],
  ["OOMKilled", "oomkilled"],
  ["CreateContainerConfigError", "createcontainerconfigerror"],
  ["ContainerCreating", "containercreating"],
  ["Evicted", "evicted"],
  ["Terminating", "stuck-terminating"],
  ["Running", "running-not-ready"],
])("a Pod that is %s and not ready links to %s", (status, name) => {
  expect(answerFor({ status, look: "notReady", restarts: 1 })).toBe(name)
  expect(answerNames()).toContain(name)
})

test.each(["Running", "Completed"])("a healthy Pod that is %s links to nothing", (status) => {
  expect(answerFor({ status, look: "ready", restarts: 0 })).toBeUndefined()
})
