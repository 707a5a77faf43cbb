/** Taking an exam. */
export const exam = {
  title: "Exam",
  about:
    "This is an exam. Work with kubectl, node shells and the YAML editor. Your commands, the time you take, your pauses and the number of attempts are recorded, and your work is saved in this browser. When it ends, the page says how to hand it in.",
  student: "Your name or code",
  start: { exam: "Start exam", test: "Start test", practice: "Start practice" },
  resume: "Return to the exam of {{student}}",
  resumePractice: "Return to the open exam",
  of: "Exam: {{student}}",
  leave: { exam: "Leave exam", test: "Leave test", practice: "Leave practice" },
  leaveHint:
    "Leaving stops the exam's clock. To come back, open the sandbox and choose the exam under Menu > Clusters.",
  leaveRunning:
    "The exam's clock keeps running while you are away. To come back, open the sandbox and choose the exam under Menu > Clusters.",
  noPause: "You cannot pause this exam. Its clock keeps running even if you close the page.",
  restoringRunning: "Restoring your exam…",
  confirmLeave: "Leave",
  restoring: "Restoring your exam. This does not use up its time.",
  saved: "{{title}} ({{student}})",
  earlier:
    "You have already started this exam in this browser; it was last saved {{date}}. A new attempt starts empty, and the earlier one stays under Menu > Clusters.",
  continueEarlier: "Continue that attempt",
  startAgain: "Start a new attempt",
  paused: "Paused",
  pause: "Pause",
  continue: "Continue",
  fast: "Fast-forward",
  normal: "Normal speed",
  ended: { exam: "The exam has ended", test: "The test has ended", practice: "The practice has ended" },
  broken: "The scenario failed to run. Tell your instructor: {{why}}",
  download: "Download result",
  handIn: "Hand in this file to your instructor.",
  handInCourse:
    "To send all your work to your instructor, choose Hand in on the course home. This file holds only the exam.",
  early: "If you hand in before the end, grading runs the rest of the scenario without further commands.",
  shell: "Node shell",
  optionalStudent: "Your name (optional, for the result file)",
  anonymous: "Practice",
  tasks: {
    count_one: "1 task",
    count_other: "{{count}} tasks",
    rules:
      "The time limit is {{time}} on the cluster's clock, so fast-forwarding uses it up. Only the final state is graded, and you can earn part of a task's points. You need {{percent}}% to pass.",
    untimedRules:
      "There is no time limit. Only the final state is graded, and you can earn part of a task's points. You need {{percent}}% to pass.",
    instructions: "Instructions",
    noLimit: "No time limit",
    left: "{{time}} left",
    finish: { exam: "Finish exam", test: "Finish test", practice: "Finish practice" },
    confirm: "Finish now? The cluster runs for up to 30 more seconds and is then graded. You cannot undo this.",
    submit: "Submit for grading",
    grading: "Grading…",
    flag: "Flag for later",
    unflag: "Remove flag",
    flagged: "Flagged",
    passed: "Passed. The pass mark is {{percent}}%.",
    failed: "Not passed. The pass mark is {{percent}}%.",
    review:
      "Open a task to see its checks and a model solution. You can try it in this cluster; your score stays the same.",
    lesson: "Lesson: {{title}}",
    checks: "Checks",
    met: "Full points",
    missed: "Points missed",
    solution: "Model solution",
  },
} as const

/** Longer time limits for one student, and practice without any. */
export const extraTime = {
  granted: "You have extra time. Time limits are {{factor}} times as long, and your results record this.",
  turnOff: "Use the standard time",
  factor: "Extra time ×{{factor}}",
  untimed: "Untimed",
  chooseUntimed: "Practise without a time limit",
  rule: "The factor must be a number from 1 to {{max}} with at most two decimal places, such as 1.5.",
  refused:
    "The link was not opened, because “{{value}}” is not a valid factor for extra time. It must be a number from 1 to {{max}} with at most two decimal places, such as 1.5. Ask your instructor for a new link.",
  link: {
    title: "Extra time for one student",
    factor: "Multiply time limits by",
    about: "Send this link only to that student. It applies to all timed work that they then start in that browser.",
    label: "Link with extra time",
  },
} as const

/** The class sheet. */
export const grading = {
  title: "Class sheet: grade students' work",
  about: "Each student's work is replayed against your copy of the course or scenario. No file leaves this computer.",
  drop: "Drop the students' hand-in files, a folder, or the zip from Moodle or Canvas here to get the class sheet. To grade the result files of one scenario, also drop its zip or its file and manifests, or choose it from the list.",
  choose: "Choose files",
  chooseFolder: "Choose folder",
  against: "Grade against",
  wholeCourse: "The whole course",
  scenario: "Scenario: {{title}}",
  noScenario: "No scenario yet",
  manyScenarios: "These files contain several scenarios. Add only the one to grade against.",
  secondScenario: "it has a scenario and no result; to grade against it, clear the sheet first",
  noArchive:
    "Earlier versions of this scenario could not be loaded, so results from an earlier release of Orrery may have the wrong points. Go online and add the files again.",
  files_one: "{{count}} result",
  files_other: "{{count}} results",
  progress: "Runs graded: {{done}} of {{total}}",
  unreadable: "the file cannot be read",
  student: "Student",
  points: "Points",
  time: "Time",
  hints: "Hints",
  state: "Status",
  recording: "Recording",
  status: { ok: "OK", flagged: "Flagged", error: "Not graded" },
  open: "Open run",
  openOf: "Open run: {{name}}",
  back: "Back to the class sheet",
  viewing: "Last opened: {{name}}",
  csv: "Download CSV",
  json: "Download JSON",
  clear: "Clear",
  confirmClear: "Clear all files from the sheet?",
  close: "Close",
} as const

/** The file in which a student hands in all their work. */
export const handIn = {
  open: "Hand in",
  title: "Hand in your work",
  about:
    "One file holds your lessons, drills, incidents and exams, with your commands, predictions and hints. Your instructor replays it. Nothing is sent anywhere.",
  contents: "What the file holds",
  completed: "Completed",
  begun: "Not completed",
  noCluster: "Cannot be verified, because its cluster was deleted. Restart the lesson.",
  otherSeed: "Does not count, because it ran with another seed than yours. Open the drill from the course home.",
  leftOut: "May earn fewer points: grading leaves out what you did with the instructor tools or a machine's menu.",
  nothing: "You have not begun a lesson, drill or exam in this browser.",
  elsewhere: "If you also worked in another browser, hand in a file from each.",
  download: "Download file",
  next: "Now submit {{file}} where your instructor asked for it.",
} as const
