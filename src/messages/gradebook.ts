/** Filling in the gradebook of Canvas or Moodle. `orrery grade` prints the same report. */
export const gradebook = {
  about:
    "Export the gradebook from Canvas or Moodle as CSV, or download a Moodle grading worksheet. Orrery fills in the columns that you choose, and keeps all others.",
  choose: "Choose a gradebook",
  unreadable: "{{file}} cannot be filled in: {{error}}.",
  file: "{{file}}, from {{platform}}",
  column: "Column",
  source: "Fill in with",
  sourceOf: "Fill in {{heading}} with",
  unchanged: "Leave unchanged",
  pointsMax: "Out of",
  pointsMaxOf: "Maximum grade of {{heading}}",
  needsColumn: "Choose what goes into at least one column.",
  needsPointsMax: "The file lacks the maximum grade of {{heading}}. Enter the one that it has in {{platform}}.",
  summary: "Grades filled in: {{grades}}. Students who got one: {{students}} of {{all}} in the gradebook.",
  download: "Download the filled gradebook",
  report: {
    onlyInSheet: "Handed in work, but not found in the gradebook",
    ambiguous: "Not filled in, because the name fits several students, or several hand-ins fit one student",
    onlyInGradebook: "In the gradebook, but no work was found",
    replaced: "Grades that were replaced",
    kept: "Cells that were kept",
    flagged: "Filled in, but flagged on the class sheet",
  },
} as const
