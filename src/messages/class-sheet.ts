import { entranceLabels } from "./entrance-labels.ts"

/** The sheet of a whole class. */
export const classSheet = {
  ...entranceLabels.classSheet,
  files_one: "{{count}} file",
  files_other: "{{count}} files",
  view: {
    students: "Students ({{students}})",
    flags: "Flagged ({{flagged}})",
    versions: "Earlier versions ({{versions}})",
    stuck: "Where they got stuck",
    predictions: "Wrong predictions",
    gradebook: "Gradebook",
  },
  unreadable_one: "{{count}} file could not be read. The reason is under Flagged.",
  unreadable_other: "{{count}} files could not be read. The reasons are under Flagged.",
  otherCourse:
    "None of this work belongs to the course on this page. Drop the scenario that it is for, or open or import your course first.",
  assignment: "Assignment",
  passed: "Passed",
  total: "Total",
  noTotal: "No total",
  ungraded: "Not graded",
  ungradedAbout: "Some work could not be graded. It does not count as 0, so there is no total that depends on it.",
  saw: "saw {{points}}/{{pointsMax}}",
  unconfirmed: "Not confirmed by a replay",
  late: "late",
  diagnosed: "diagnosed",
  notDiagnosed: "not diagnosed",
  hasNote: "Has a note",
  columnPassed: "{{part}} of {{total}} passed",
  share: "{{part}} of {{total}}",
  attempt: "attempt {{attempt}}",
  details: "Details",
  select:
    "Select a score or a name for its details. A lesson has one point for each task. A dash means that nothing was handed in, which counts as 0 in the total.",
  workPassed: "{{title}}: passed with {{points}} of {{of}} points.",
  workNotPassed: "{{title}}: not passed, {{points}} of {{of}} points.",
  missed: "Not passed: {{title}}",
  checkTime: "This run did not have the standard time. Check that you granted that, because a student can set it too.",
  selfReported: "Self-reported: {{text}}.",
  flags: {
    about: "A flag deducts no points. When two students hand in the same work, the files cannot show who did it.",
    none: "Nothing is flagged.",
    who: "Student or file",
    what: "Reason",
  },
  versions: {
    about:
      "This work was done on other checks or another set-up than your course has now, and is graded by the current ones. Accept a version only if you published it. To keep the decision after a reload, list the version under accept in index.yaml.",
    id: "Version",
    sawMore: "Saw a better result",
    decision: "Decision",
    accept: "Accept: count what the students saw",
    harmless: "None needed",
  },
  stuck: {
    about: "Of the students who reached a step, those who skipped it, failed it or are still at it.",
    none: "Everybody passed every step that they reached, without hints.",
    count: "Stuck",
    hints: "Opened a hint",
    step: "Step",
  },
  predictions: {
    about:
      "Of the students who answered a question, those whose first answer was this one. Predictions earn no points.",
    none: "Nobody made a wrong prediction.",
    count: "Students",
    lesson: "Lesson",
    question: "Question",
    answer: "Wrong answer",
  },
} as const
