// What every step must satisfy.
import type { DrawnText, Measurements, Sighting } from "./measure.ts"
import type { Moment } from "./player.ts"

export interface Situation extends Moment {
  readonly isFirstScreen: boolean
  readonly isProject: boolean
  readonly isPhone: boolean
}

interface Screen extends Measurements {
  readonly unseenMentions: readonly string[]
}

const stageShareMin = 0.35
const textPixelsMin = 12
const namedTextPixelsMin = 13
const terminalRowsMin = 10
const editorLinesMin = 20
/** A shorter text needs room for this many more lines. */
const spareLinesMin = 2
const firstControlsMax = 12

type Rule = (screen: Screen, situation: Situation) => readonly string[]

const rules: Readonly<Record<string, Rule>> = {
  // A project may favour the editor, and a phone shows one surface at a time.
  stage: ({ stageShare }, { isProject, isPhone }) =>
    when(stageShare < stageShareMin && !isProject && !isPhone, `has ${Math.floor(stageShare * 100)}% of the window`),
  "diagram text": ({ diagramTexts }) =>
    smallerThan(
      textPixelsMin,
      diagramTexts.filter(({ isNamed }) => !isNamed),
    ),
  "named text": ({ diagramTexts }) =>
    smallerThan(
      namedTextPixelsMin,
      diagramTexts.filter(({ isNamed }) => isNamed),
    ),
  "named card": ({ namedCards }) => obstructed(namedCards),
  text: ({ unseenMentions }, { phase, isPhone }) =>
    unseenMentions.flatMap((name) => when(phase === "opened" && !isPhone, `names "${name}", which is not in view`)),
  panel: ({ unreadablePanels }) => unreadablePanels.map((panel) => `"${panel}" is empty or cut off`),
  terminal: ({ terminalRows }, { usedTerminal, isPhone, phase }) => {
    const hasMadeWayForResult = isPhone && phase === "done" && terminalRows === 0
    return when(usedTerminal && !hasMadeWayForResult && terminalRows < terminalRowsMin, `shows ${terminalRows} rows`)
  },
  prompt: ({ terminalText }, { usedTerminal, phase }) =>
    when(usedTerminal && phase === "mistaken" && !/[$#]\s*$/.test(terminalText), "is out of view"),
  editor: ({ editorLines = editorLinesMin, editorLinesUsed, editorParts }, { usedEditor = false }) => [
    ...when(editorLines < Math.min(editorLinesMin, editorLinesUsed + spareLinesMin), `shows ${editorLines} lines`),
    ...(usedEditor ? obstructed(editorParts) : []),
    ...when(usedEditor && editorParts.length < 2, "does not show both Apply and the line at fault"),
  ],
  message: ({ messages }, { phase, usedEditor, usedTerminal }) => [
    ...when(messages.length > 1, `there are ${messages.length}`),
    ...when(phase === "mistaken" && (usedEditor || usedTerminal) && messages.length === 0, "there is none"),
    ...obstructed(messages),
  ],
  task: ({ taskStatement, taskControls, scrollAreas }, { phase }) => [
    // Later, the learner may have scrolled to a hint or a manifest.
    ...(phase === "opened" || phase === "mistaken" ? obstructed(taskStatement) : []),
    ...obstructed(taskControls),
    ...when(taskControls.length === 0, "has no status and no button"),
    ...when(scrollAreas > 1, `has ${scrollAreas} scroll areas`),
  ],
  code: ({ cutOffCode, translatedCode }) => [
    ...cutOffCode.map((code) => `"${code}" is cut off`),
    ...translatedCode.map((code) => `"${code}" is translated`),
  ],
  "first screen": ({ controls }, { isFirstScreen }) =>
    when(
      isFirstScreen && controls.length > firstControlsMax,
      `has ${controls.length} controls: ${controls.join(", ")}`,
    ),
  page: ({ failedRegions, scrollsSideways }) => [...failedRegions, ...when(scrollsSideways, "scrolls sideways")],
}

export const violationsOf = (screen: Screen, situation: Situation): readonly string[] =>
  Object.entries(rules).flatMap(([name, rule]) => rule(screen, situation).map((problem) => `${name}: ${problem}`))

const when = (isViolated: boolean, problem: string): readonly string[] => (isViolated ? [problem] : [])

const obstructed = (sightings: readonly Sighting[]): readonly string[] =>
  sightings.flatMap(({ name, obstacle }) => when(obstacle !== "", `"${name}" ${obstacle}`))

function smallerThan(pixelsMin: number, texts: readonly DrawnText[]): readonly string[] {
  const [smallest, ...others] = texts
    .filter(({ pixels }) => Number(pixels.toFixed(1)) < pixelsMin)
    .toSorted((a, b) => a.pixels - b.pixels)
  if (!smallest) return []
  const more = others.length > 0 ? `, and ${others.length} more are under ${pixelsMin} px` : ""
  return [`"${smallest.text}" is ${smallest.pixels.toFixed(1)} px${more}`]
}
