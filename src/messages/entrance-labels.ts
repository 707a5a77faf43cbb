/** The labels that lead to features whose other messages load with their code. */
export const entranceLabels = {
  classSheet: { title: "Class sheet" },
  requestPath: { offer: "Show path" },
} as const
