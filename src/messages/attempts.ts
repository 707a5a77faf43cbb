/** Which runs of an assignment count. */
export const attempts = {
  terms: {
    limit_one: "{{count}} attempt",
    limit_other: "{{count}} attempts",
    best: "Best attempt counts",
    last: "Last attempt counts",
    untilAnswer: "Earns points until you view the answer",
    left_one: "{{count}} attempt left",
    left_other: "{{count}} attempts left",
    practice: "Further runs are practice",
    unfinished: "Your unfinished attempt counts",
  },
  number: "Attempt {{number}}: counts for your course",
  numberOf: "Attempt {{number}} of {{max}}: counts for your course",
  counts: { best: "Your best attempt counts.", last: "Your last attempt counts, even if an earlier one was better." },
  debrief: {
    "after-run": "The debrief opens when the run ends.",
    "after-last-attempt": "The debrief opens after your last attempt.",
    "after-due": "The debrief opens after the due date.",
    never: "Your instructor has turned the debrief off.",
  },
  debriefWaits: "The debrief stays closed while a later attempt is unfinished.",
  thenPractice: "Runs after that are practice.",
  practice: {
    title: "Practice: does not count for your course",
    otherDraw: "This is not the variation that your name draws.",
    sawAnswer: "You have already seen the answer.",
    noAttemptsLeft: "You have no attempts left.",
  },
  over: {
    title: "Attempt {{number}} is over",
    points: "It earned {{points}} of {{pointsMax}} points.",
    rest: "Anything else that you do in this cluster, also after a rewind, is practice.",
    hints: "A hint still costs points in your later attempts.",
  },
  hintDebt_one: "Hints that you opened in an earlier attempt or before a rewind cost {{count}} point here too.",
  hintDebt_other: "Hints that you opened in an earlier attempt or before a rewind cost {{count}} points here too.",
  unfinished: "You have not finished attempt {{number}}. Starting another run ends it.",
  interrupted: "The start of this attempt was interrupted. Starting again continues it, and uses no other.",
  noCluster:
    "Its cluster is not in this browser. Open a backup that has it, or hand in so that your instructor can decide.",
  resume: "Resume attempt {{number}}",
  start: "Start attempt {{number}}",
  practise: "Run again as practice",
  practising: "Practice run: resume",
  showDebrief: "Show the debrief",
  confirmDebrief: "Give up your remaining attempts, and see the debrief?",
  confirmDebriefNow: "End the unfinished attempt with the points that it has, and see the debrief?",
  confirmGiveUp: "End this attempt with the points that you have now?",
  confirmGiveUpEarly:
    "A goal is passing, but has not held long enough to earn its points. End this attempt without them?",
  fastForward: {
    title: "Let the time run out?",
    about:
      "If you fast-forward, this run can end before you can react. You then earn no points for the work that is unfinished.",
    confirm: "Fast-forward",
  },
  spendTime: {
    title: "Use up exam time?",
    about:
      "Fast-forwarding also speeds up the exam's clock, and you do not get that time back. It goes on until you choose Normal speed, or until the time is almost up.",
    confirm: "Fast-forward",
  },
  newRun: {
    title: "End your unfinished attempt?",
    about: "A new run ends the attempt that you have begun, with the points that it has now.",
    confirm: "Start a new run",
  },
  replace: {
    title: "Replace your points?",
    about: "Only your last attempt counts. A new run replaces the points that you have, even if it earns fewer.",
    confirm: "Start a new run",
    decline: "Keep my points",
  },
  keepWorking: "Keep working",
  corrected: "Your instructor has changed a check or the set-up since you did this work, so your points may change.",
  listed: {
    practice: "Practice, which does not count",
    attempt: "Attempt {{number}}",
    deleted:
      "{{title}}: attempt {{number}} cannot be verified, because its cluster was deleted. Open a backup that has it.",
    noRun:
      "{{title}}: attempt {{number}} was counted, but its cluster is not in this browser. The file tells your instructor.",
  },
} as const
