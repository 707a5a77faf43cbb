/** The page header. */
export const app = {
  language: "Language",
  originalLanguage: "Original",
  name: "Orrery",
  tagline: "Kubernetes simulator in your browser",
  goTo: "Go to",
  goToHint: "Sandbox, manual and other pages",
  starting: "Starting the cluster…",
  seed: "Seed {{seed}}",
  seedHint: "The same seed and the same actions always produce the same result.",
  /** In place of "You", in a line about what "Do this step for me" did. */
  lessonActor: "The lesson",
  menu: "Menu",
  tools: "Tools",
  toolsHint: "Terminal, editor, browser and more",
  whatIfHint: "Replay with a changed manifest",
  clustersHint: "New cluster, saved work and backup",
  helpAndManual: "Help and manual",
  instructor: "Instructor tools",
  faults: "Inject faults",
  clockHint: "Simulated time (UTC)",
} as const

/** The theme picker. */
export const theme = { title: "Theme", system: "System", light: "Light", dark: "Dark" } as const

/** The command palette. */
export const palette = {
  title: "Command palette",
  hint: "Type an action or a name, such as crash node-2",
  show: "Show: {{what}}",
  results: "Results",
  nothing: "No matching commands.",
  shelf: "Course home: lessons, practice and progress",
  lessons: "Lessons: all topics and paths",
  practice: "Practice: tasks, drills, incidents and exams",
  instructors: "All instructor tools",
  turnOn: "Turn on: {{what}}",
  turnOff: "Turn off: {{what}}",
  showInDiagram: "Show in the diagram: {{what}}",
  hideInDiagram: "Hide in the diagram: {{what}}",
  namespace: "Namespace {{name}}",
  begin: "Start lesson: {{title}}",
  play: "Run scenario: {{title}}",
  example: "Open example: {{title}}",
  cluster: "Open saved cluster: {{cluster}}",
  details: "Show details",
} as const

/** The panes and their tabs. */
export const dock = {
  title: "Events and outline",
  editor: "Editor",
  "task-editor": "Task editor",
  browser: "Browser",
  objects: "Objects",
  terminal: "Terminal",
  compare: "Compare",
  traffic: "Traffic",
  events: "Events",
  outline: "Outline",
  details: "Inspector",
  lesson: "Lessons",
  task: "Task",
  empty: "No events yet.",
  newest: "Jump to latest",
  diagram: "Diagram",
  maximize: "Maximize",
  restore: "Restore size",
  close: "Close",
  resize: "Resize",
  moreTabs: "More tabs",
  filtered: "Events in {{namespaces}} are hidden.",
  showAll: "Show all namespaces",
  log: "Event log",
  older: "Older events are not shown.",
  outlineTitle: "Cluster outline",
  tabs: "Views",
} as const

/** The hint for moving keyboard focus out of the editor or terminal. */
export const field = {
  leaves: "to exit",
  toLesson: "back to the lesson",
} as const

/** Loading and error states of lazily loaded components. */
export const late = {
  coming: "Loading…",
  missing: "This part of the page failed to load.",
  next: "You may be offline, or the site may have been updated. Check your connection and reload the page.",
} as const

/** The screen shown when the simulator crashes. */
export const failure = {
  title: "The simulation has stopped",
  body: "The simulator hit an internal error. This is a bug in Orrery. Download the recording and attach it to a bug report so that the error can be reproduced.",
  lost: "The simulator failed to load, or the browser stopped it. Try reloading the page.",
  interpreter:
    "The JavaScript interpreter for operators could not be downloaded. Check your connection, then try again.",
  part: "A part of the simulator could not be downloaded. Check your connection, then try again.",
  schemas: "The OpenAPI schemas could not be downloaded. Check your connection, then try again.",
  render:
    "This part of the page could not be shown. This is a bug in Orrery. Your cluster and your text are not affected.",
  exception:
    "An error occurred in the page. This is a bug in Orrery. If something has stopped working, reload the page.",
  dismiss: "Dismiss",
  retry: "Try again",
  rewindAndDiscard: "Rewind and discard later changes",
  seed: "Seed",
  event: "Event number",
  message: "Error",
  download: "Download recording",
  before: "Resume from before the error",
  again: "Reload page",
} as const
