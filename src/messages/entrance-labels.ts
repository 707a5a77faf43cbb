/** The labels that lead to features whose other messages load with their code. */
export const entranceLabels = {
  classSheet: { title: "Class sheet" },
  lecture: {
    title: "Lecture",
    add: "Add a moment to the lecture",
    start: "Start the lecture",
    edit: "Edit the lecture's moments…",
    exportImages: "Export the lecture's moments as images",
    exportAnimation: "Export an animation (GIF)…",
  },
  quiz: {
    title: "KCNA-style exam",
    best: "Your best result: {{points}} of {{all}}.",
    offer: "Multiple-choice questions on Kubernetes and cloud native concepts, with explanations.",
    open: "Open exam",
  },
  requestPath: { offer: "Show path" },
} as const
