import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { filesIn, libraryIn } from "../tooling/site/course.ts"
import { shownChoices } from "../teaching/lessons/choices.ts"
import type { Files, Lesson } from "../teaching/lessons/contract.ts"
import { readLesson, readTranslations } from "../teaching/lessons/read/lesson.ts"
import { readLibrary } from "../teaching/lessons/read/library.ts"
import { stepIds } from "../teaching/lessons/step-ids.ts"
import { setupId } from "../teaching/lessons/versions.ts"
import { translateCatalog } from "../teaching/lessons/translation/catalog.ts"
import { translationsIn } from "../teaching/lessons/translation/files.ts"
import { mapMessages } from "../teaching/lessons/translation/messages.ts"
import { translationTemplate } from "../teaching/lessons/translation/template.ts"

function read(files: Files, language = ""): Lesson {
  const lesson = readLesson(files, language)
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  return lesson
}

const edited = (files: Files, from: string, to: string, file = "lesson.md"): Files => ({
  ...files,
  [file]: (files[file] ?? "").replace(from, to),
})

const findings = (files: Files, kind: "problems" | "warnings"): string =>
  readTranslations(files)
    .flatMap((each) => each[kind])
    .map(({ message }) => message)
    .join("\n")

const copied = filesIn(join(import.meta.dirname, "../teaching/lessons/translation/fixtures/selectors"))
const file = "lesson.zh-CN.md"

describe("a full copy", () => {
  test("is found by its regional tag, and renders bold beside Chinese punctuation", () => {
    const { language, steps } = read(copied, "zh-CN")
    expect(language).toBe("zh-CN")
    expect(JSON.stringify(steps[0])).toContain('{"type":"strong","words":["注意："]},"区分大小写，不能有空格。"')
    expect(findings(copied, "warnings")).toBe("")
  })

  test("gives the course home its title", () => {
    expect(translateCatalog(readLibrary(copied), "zh", String).courses[0]?.lessons).toMatchObject([
      { id: "selectores", title: "为什么 Service 没有响应？", summary: "标签和选择算符。" },
    ])
  })

  test("is reported when its checks fall behind", () => {
    expect(findings(edited(copied, "== 3", "== 4"), "warnings")).toContain("differs from lesson.md in its goals")
  })

  test.each([
    ['answer="b"', 'answer="b" last="c"'],
    ["Ninguna de las anteriores", "None of the above"],
  ])("keeps a choice last if %s becomes %s", (from, to) => {
    const lesson = read(edited(copied, from, to), "zh")
    expect(lesson.steps.flatMap((step) => (step.type === "predict" ? shownChoices(lesson, step) : [])).at(-1)?.id).toBe(
      "c",
    )
  })
})

describe("a translation that holds only text", () => {
  const original = edited(copied, "minutes:", "language: es\nminutes:")
  const template = translationTemplate(original["lesson.md"] ?? "", read(original))
  const files = {
    ...original,
    [file]: template.replace(/: (''|"")/, ": 还没有端点。").replace("Añade una réplica.", "增加一个副本。"),
  }

  test("has no checks or commands, and follows those of the original", () => {
    expect(template).not.toMatch(/expect|answer|kubectl/)
    expect(findings(files, "warnings")).toBe("")
    const corrected = edited(edited(files, "== 3", "== 4"), "replicas=3", "replicas=4")
    const lesson = read(corrected, "zh")
    expect(lesson.script.goals).toMatchObject([
      { unless: [{ say: "还没有端点。" }] },
      { expect: "endpoints('web').ready == 4" },
    ])
    expect(JSON.stringify(lesson.steps)).toMatch(/增加一个副本。.*replicas=4/)
    expect([stepIds(lesson), setupId(lesson)]).toEqual([stepIds(read(corrected)), setupId(read(corrected))])
  })

  test("cannot change an answer", () => {
    expect(read(edited(files, "#cuantos", '#cuantos answer="a"', file), "zh").steps[1]).toMatchObject({ truth: "b" })
  })

  test.each([
    [":::debrief", ":::hint\nOtra.\n:::\n:::debrief", "has :::hint next, but the translation has :::debrief"],
    ["- c:", "- d: A uno\n- c:", "the list of cuantos must have the items a, b, d, c"],
    ["Corrige el selector.", "```console\nls\n```", "code blocks in and before this step: 0 here, but 1"],
  ])("gives way to the original when that changes at %s", (from, to, problem) => {
    expect(findings(edited(files, from, to), "problems")).toContain(problem)
    expect(read(edited(files, from, to), "zh").language).toBe("es")
  })

  test.each([
    ["Corrige", "Arregla", "the text of lesson.md has changed"],
    ["todavía no", "aún no", 'messages has no translation of "El Service aún no'],
    [":::predict", "Más.\n\n:::predict", "paragraphs before :::predict cuantos: 1 here, but 2"],
  ])("is still shown, with a warning, when the original changes at %s", (from, to, warning) => {
    expect(findings(edited(files, from, to), "warnings")).toContain(warning)
    expect(read(edited(files, from, to), "zh").language).toBe("zh-CN")
  })

  test.each([
    ["a:\nb: 1", true],
    ["# 注释\na: # 注释\n\n  b: 1 ", false],
  ])("compares the code %j line by line", (code, differs) => {
    const block = (text: string): string => `~~~yaml\n${text}\n~~~\n\n:::predict`
    const both = edited(edited(files, ":::predict", block("a:\n  b: 1")), ":::predict", block(code), file)
    expect(findings(both, "warnings").includes("the code differs")).toBe(differs)
  })

  test("reports a broken expression in a message", () => {
    expect(findings(edited(files, "还没有端点。", "a {{ nada }}", file), "problems")).toContain("nada")
  })
})

test("the untouched template of each built-in lesson reads as that lesson @long", () => {
  for (const files of Object.values(libraryIn("lessons").bundles)) {
    if (files["lesson.md"] === undefined) continue
    const lesson = read(files)
    const [translated] = readTranslations({ ...files, [file]: translationTemplate(files["lesson.md"], lesson) })
    expect(translated?.problems, lesson.id).toEqual([])
    expect(translated?.lesson).toMatchObject(lesson)
  }
})

test("a spare copy of a lesson is not a translation", () => {
  const files = Object.fromEntries(["old", "bak", "my-notes", "de-old", "fil"].map((tag) => [`lesson.${tag}.md`, ""]))
  expect(translationsIn(files).map(({ language }) => language)).toEqual(["fil"])
})

test("two labels with one translation stay two entries", () => {
  const { fidelity } = mapMessages({ ...read(copied), fidelity: { Delete: "real", Remove: "real" } }, () => "删除")
  expect(Object.keys(fidelity)).toEqual(["删除 (Delete)", "删除 (Remove)"])
})
