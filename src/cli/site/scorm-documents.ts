// The manifest of a SCORM 1.2 package, and a launch page for each of its assignments.
import { fingerprint } from "../../core/base/hash.ts"
import { escapeHtml } from "../../core/base/html.ts"
import type { Assignment, Syllabus } from "../../teaching/lessons/contract.ts"

/** Every package has this page. */
export const firstLaunchPage = "orrery-scorm.html"

/** The schema's limit. */
const titleMax = 200

/** XML allows no control characters. */
const escaped = (text: string): string => escapeHtml(text.replaceAll(/\p{Cc}/gu, " "))

const titleOf = (title: string): string => `<title>${escaped(Array.from(title).slice(0, titleMax).join(""))}</title>`

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`)

/** The texts by path. `sitePaths` are the other files of the package, and `timeFactor` multiplies its time limits. */
export function scormDocuments(
  syllabus: Syllabus,
  sitePaths: readonly string[],
  timeFactor = 1,
): ReadonlyMap<string, string> {
  const all = syllabus.weeks.flatMap(({ assignments }) => assignments)
  const pageOf = (each: Assignment): string => (each === all[0] ? firstLaunchPage : `orrery-scorm-${each.id}.html`)
  // An LMS keeps results by identifier, so those of a package with one assignment stay as they were released.
  const [only] = all.length === 1 ? all : []
  const suffixOf = ({ id }: Assignment): string => (only ? "" : `-${id}`)
  const itemOf = (each: Assignment): string =>
    `<item identifier="item${suffixOf(each)}" identifierref="sco${suffixOf(each)}">${titleOf(each.title)}</item>`
  const [week, ...laterWeeks] = syllabus.weeks
  const items =
    laterWeeks.length === 0
      ? all.map(itemOf)
      : syllabus.weeks.flatMap(({ title, assignments }, i) => [
          `<item identifier="week-${i + 1}">`,
          ...indented([titleOf(title), ...assignments.map(itemOf)]),
          "</item>",
        ])
  const title = only?.title ?? (laterWeeks.length === 0 ? week?.title : syllabus.title) ?? "Kubernetes"
  const resources = [
    ...all.flatMap((each) => [
      `<resource identifier="sco${suffixOf(each)}" type="webcontent" adlcp:scormtype="sco" href="${pageOf(each)}">`,
      ...indented([`<file href="${pageOf(each)}"/>`, '<dependency identifierref="site"/>']),
      "</resource>",
    ]),
    '<resource identifier="site" type="webcontent" adlcp:scormtype="asset">',
    ...indented(sitePaths.map((path) => `<file href="${escaped(path)}"/>`)),
    "</resource>",
  ]
  const manifest = manifestOf(only?.id ?? fingerprint(title, 1), [titleOf(title), ...items], resources)
  return new Map([
    ...all.map((each) => [pageOf(each), launchPageOf(each, timeFactor)] as const),
    ["imsmanifest.xml", manifest],
  ])
}

const manifestOf = (id: string, organization: readonly string[], resources: readonly string[]): string =>
  `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="orrery-${id}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      ${organization.join("\n      ")}
    </organization>
  </organizations>
  <resources>
    ${resources.join("\n    ")}
  </resources>
</manifest>
`

const launchPageOf = ({ kind, id, title }: Assignment, timeFactor: number): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${titleOf(title)}
<style>
  body { display: flex; flex-direction: column; height: 100vh; margin: 0; font-family: system-ui }
  orrery-cluster { flex: 1; height: auto; min-height: 0 }
  p { margin: 8px }
</style>
<p role="alert" hidden></p>
<orrery-cluster ${kind === "lesson" ? "lesson" : "scenario"}="${id}" data-assignment="${id}"${timeFactor === 1 ? "" : ` data-extra-time="${timeFactor}"`} load="eager"></orrery-cluster>
<script src="scorm.js"></script>
<script src="embed.js"></script>
</html>
`
