// The written part of the post-mortem. The page adds the timeline and the graph of the learner's own run.
import { diffLines, linesOf } from "../../../core/git/diff/lines.ts"
import type { Incident } from "./incident.ts"
import { culpritsOf, fixChanges, subjectOf, type History } from "./history.ts"
import type { FileChange } from "./manifests.ts"
import { scriptOf } from "./scripts.ts"
import { commandsOf, mitigationOf, syncOf } from "./solution.ts"

const block = (language: string, text: string): string => ["```" + language, text, "```"].join("\n")

const startupWarnings = "While a healthy Pod starts or moves, it can get warning events about a probe or a volume."

export function debriefOf(incident: Incident, history: History | undefined): string {
  const { causes, distractors } = incident
  const labels = causes.length > 1 ? ["First cause", "Second cause"] : ["Cause"]
  const culprits = history ? culpritsOf(history).map(({ message }) => `“${subjectOf(message)}”`) : []
  // If nothing in Git needs a fix, the commit only met a fault that lay elsewhere.
  const role = causes.some(({ fix }) => fix) ? "What changed" : "What triggered it"
  const unrelated = [...distractors.map(({ explanation }) => explanation), ...(history ? [startupWarnings] : [])]
  const mitigation = mitigationOf(incident)
  const reports = causes.flatMap(({ postMortem }) => (postMortem ? [`[${postMortem.title}](${postMortem.url})`] : []))
  return [
    ...causes.map(({ explanation, docs }, i) => `**${labels[i]}.** ${explanation} [Read more](${docs}).`),
    ...(culprits.length > 0 ? [`**${role}.** The commit ${culprits.join(", and the commit ")}.`] : []),
    ...(mitigation === undefined ? [] : ["**One way to mitigate it:**", block("sh", mitigation)]),
    ...fixParagraphs(incident, history ? fixChanges(incident, history, causes) : []),
    ...(unrelated.length > 0 ? [`**Unrelated.** ${unrelated.join(" ")}`] : []),
    ...(reports.length > 0 ? [`**A similar case.** ${reports.join(", ")}.`] : []),
  ].join("\n\n")
}

function fixParagraphs(incident: Incident, changes: readonly FileChange[]): readonly string[] {
  const sync = changes.length === 0 ? syncOf(incident) : undefined
  const commands = scriptOf([commandsOf(incident.causes), sync, incident.symptom.finish])
  if (changes.length === 0) return ["**One way to repair it:**", block("sh", commands)]
  return [
    "**One way to fix it** is to push this change. A change that is made only with kubectl can be undone by the next sync.",
    block("diff", changes.map(excerptOf).join("\n")),
    ...(commands === "" ? [] : ["Then run:", block("sh", commands)]),
  ]
}

const contextLines = 2

/** The changed lines of a file, each group after the lines that lead to it and without their common indentation. */
function excerptOf({ path, before, after }: FileChange): string {
  if (after === "") return `# Delete ${path}`
  const [old, current] = [linesOf(before), linesOf(after)]
  let shown = 0
  const groups = diffLines(old, current).map((region) => {
    const from = Math.max(shown, region.aFrom - contextLines)
    const gap = shown > 0 && from > shown ? [["…", ""] as const] : []
    shown = region.aTo
    return [
      ...gap,
      ...old.slice(from, region.aFrom).map((line) => [" ", line] as const),
      ...old.slice(region.aFrom, region.aTo).map((line) => ["-", line] as const),
      ...current.slice(region.bFrom, region.bTo).map((line) => ["+", line] as const),
    ]
  })
  const lines = groups.flat()
  const indentation = Math.min(...lines.map(([, line]) => line.search(/\S/)).filter((column) => column >= 0))
  return [`# ${path}`, ...lines.map(([sign, line]) => `${sign} ${line.slice(indentation)}`.trimEnd())].join("\n")
}
