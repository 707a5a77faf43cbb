// What a lesson expects, read from its ordinary code blocks and goals.
import type { Registry } from "../../core/api/registry.ts"
import { isIncomplete } from "../../machine/shell/index.ts"
import { commandsIn } from "./command-line.ts"
import type { Fix, LessonReport, Snippet } from "./contract.ts"
import { manifestsOf, objectsCreatedBy, objectsInManifest, refTo, type Ref } from "./objects.ts"
import type { CommandSituation } from "./situation.ts"

/** The lesson's blocks, with one entry for each command of a block that has several. */
export function partsOf(lesson: LessonReport | undefined): readonly Snippet[] {
  return (lesson?.snippets ?? []).flatMap((snippet) => {
    if (snippet.language !== "console") return [snippet]
    const commands: string[] = []
    for (const line of snippet.text.split("\n")) {
      const last = commands.at(-1)
      commands.push(last !== undefined && isIncomplete(last) ? `${commands.pop()}\n${line}` : line)
    }
    return commands.filter((text) => text.trim() !== "").map((text) => ({ ...snippet, text }))
  })
}

export const commandsOf = (lesson: LessonReport | undefined): readonly Snippet[] =>
  partsOf(lesson).filter(({ language }) => language === "console")

const normalized = (line: string): string =>
  JSON.stringify(commandsIn(line)).replaceAll('["k",', '["kubectl",') + (/<<.*\n([^]*)/.exec(line)?.[1]?.trim() ?? "")

/** The blocks of the lesson that give exactly this command, or the manifest that it applies. */
export function givenIn(situation: CommandSituation): readonly Snippet[] {
  const line = normalized(situation.line)
  const manifests = manifestsOf(situation).map(({ text }) => text.trim())
  return [...(situation.lesson?.snippets ?? []), ...partsOf(situation.lesson)].filter(({ language, text }) =>
    language === "console" ? normalized(text) === line : manifests.includes(text.trim()),
  )
}

export const objectsOfSnippet = ({ language, text }: Snippet, registry: Registry): readonly Ref[] =>
  language === "console" ? objectsCreatedBy(text, undefined, registry) : objectsInManifest(text, registry)

/** The objects that a goal's condition needs to exist, where it names them literally. */
export function objectsOfCondition(condition: string, registry: Registry): readonly Ref[] {
  const literals = condition.replaceAll('"', "'")
  const reads = literals.matchAll(/(!\s*)?\b(?:get|exists|workload)\('(\w+)',\s*'([^']+)'(?:,\s*'([^']+)')?\)/g)
  const shortForms = literals.matchAll(
    /\b(endpoints|deployment|statefulSet|daemonSet|pod)\('([^']+)'(?:,\s*'([^']+)')?\)/g,
  )
  return [
    ...[...reads].flatMap(([call, not, kind = "", name = "", namespace]) =>
      not && call.includes("exists(") ? [] : (refTo(registry, kind, name, namespace) ?? []),
    ),
    ...[...shortForms].flatMap(
      ([, form = "", name = "", namespace]) =>
        refTo(registry, form === "endpoints" ? "service" : form, name, namespace) ?? [],
    ),
  ]
}

/** The objects that the current goal or the current blocks name. */
export const objectsOfTask = (lesson: LessonReport | undefined, registry: Registry): readonly Ref[] => [
  ...objectsOfCondition(lesson?.goal?.condition ?? "", registry),
  ...partsOf(lesson).flatMap((part) => (part.place === "current" ? objectsOfSnippet(part, registry) : [])),
]

/** Offers a block of the lesson, as its own button does. */
export const offer = ({ language, text, host, file }: Snippet): Fix =>
  language === "console" ? { type: "insert", line: text, host } : { type: "edit", text, file }
