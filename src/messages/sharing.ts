/** The text of Share and "Report a problem", which loads with them. */
export const sharing = {
  what: "What to share",
  subject: {
    figure: "This figure",
    lesson: "This lesson",
    scenario: "This scenario",
    example: "This example",
    comparison: "This comparison",
  },
  link: "Link",
  html: "HTML to paste into a page",
  copyHtml: "Copy HTML",
  localSite: "This address works only on your computer. To share with others, use a hosted copy of Orrery.",
  longForEmail: "Email and chats may cut off a link of more than {{max}} characters. Send a file instead.",
  tooLarge: "This is too large for a link, which holds {{max}} characters. Send a file instead.",
  comparison: "The link opens both branches, with every action on each, and compares them.",
  omitted: {
    branches: "The link leaves out the other branches. The file has them.",
    future: "The link leaves out what happened after the time shown. The file has it.",
    editor:
      "In the sandbox, the editor opens with the last manifest that you applied or saved. Unsaved edits are left out.",
    terminal: "Your commands are included and run again, but the terminal opens blank.",
    edits: "Your latest edits are not included. Choose Run in the editor first.",
    warnings: "The warnings above the comparison are not included.",
    moments: "The HTML shows only the cluster. To share the lecture, use the link.",
    exam: "There is no HTML, because an embed cannot hold a graded exam.",
  },
  secrets: {
    replaced: "Placeholders replace the private values in {{names}}. All other text is shared as you wrote it.",
    included: "Anyone with the link or the file can read the private values in {{names}}.",
    include: "Include the real values",
    differs:
      "With the placeholders, the copy turns out differently.\n{{subject}}: {{recorded}} here, {{replayed}} in the copy.",
    unchecked:
      "This cluster could not be replayed. The copy may turn out differently, or still have the files of a deleted Secret.",
    authors:
      "A lesson, scenario or figure is shared as it was written. Anyone with the link or a file can read the private values in {{names}}.",
    more: "{{names}} and {{count}} more",
  },
  figure: {
    about: "The link holds the experiment and its manifests, with their comments. The reader's browser simulates it.",
    simulated: "Your browser simulates a Kubernetes cluster for each value.",
    editCopy: "Change this figure in the builder",
    values: "It opens with {{values}}.",
    file: "Save the figure as one HTML file",
    source: "Save its YAML as a zip",
    running: "Simulating {{done}} of {{total}}…",
    tooMany:
      "The settings have {{size}} combinations, and an HTML file holds at most {{max}}. Give a slider a larger step or a shorter range.",
    noViewer: "{{file}} did not load from this site. Check your connection, and try again.",
    failedRuns_one: "Saved. One run has failed, and the figure shows its error.",
    failedRuns_other: "Saved. {{count}} runs have failed, and the figure shows their errors.",
  },
  invalidScenario: "This scenario's files could not be read, so only its cluster can be shared.",
  report: {
    what: "What went wrong, and what did you expect?",
    includeReplay:
      "Include a replay link. It holds everything that you did in this cluster, including your answers, and in an exam your name.",
    whole: "The whole report",
    figure: "Figure: {{values}}",
    figureLink: "Open the figure: {{link}}",
    version: "Orrery {{version}}, engine {{engine}}",
    replay: "Replay: {{link}}",
    opens: "Nothing has been sent. Continue passes this report to {{recipient}}.",
    paste: "Nothing has been sent. Continue copies this report and opens {{recipient}}, where you paste it.",
    noAddress: "Nothing has been sent. Copy the report, and send it to your instructor or the owner of this site.",
    copyFailed: "The browser did not allow copying. Select the report and copy it.",
    open: "Continue",
    copy: "Copy report",
  },
} as const
