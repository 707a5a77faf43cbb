import { entranceLabels } from "./entrance-labels.ts"

/** The multiple-choice exam. */
export const quiz = {
  ...entranceLabels.quiz,
  close: "Close",
  rules:
    "{{questions}} questions in {{minutes}} minutes, each with one right answer. You pass with {{percent}}%. Your answers are saved as you go, and the clock keeps running if you close this window.",
  untimedRules:
    "{{questions}} questions without a time limit, each with one right answer. You pass with {{percent}}%. Your answers are saved as you go.",
  disclaimer:
    "The questions are model-written and follow the public KCNA curriculum. They are not from the real exam, and Orrery is not affiliated with the CNCF or the Linux Foundation.",
  unsaved: "The browser could not store your answers. A reload would lose them.",
  start: "Start exam",
  position: "Question {{number}} of {{all}}",
  timeLeft: "{{time}} left",
  previous: "Previous",
  next: "Next",
  flag: "Flag for review",
  questions: "Questions",
  answered: "answered",
  unanswered: "unanswered",
  flagged: "flagged",
  remaining: "{{unanswered}} unanswered, {{flagged}} flagged.",
  finish: "Finish exam",
  confirm: "You cannot change your answers after you submit.",
  submit: "Submit",
  keepWorking: "Keep working",
  passed: "Passed: {{points}} of {{all}} ({{percent}}%). The pass mark is {{needed}}%.",
  failed: "Not passed: {{points}} of {{all}} ({{percent}}%). The pass mark is {{needed}}%.",
  score: "{{points}} of {{all}}",
  showAll: "Also show the questions that I got right",
  again: "Start a new exam",
  noAnswer: "Not answered",
  yourAnswer: "(your answer)",
  rightAnswer: "Right answer",
  demo: "See it in a cluster",
} as const
