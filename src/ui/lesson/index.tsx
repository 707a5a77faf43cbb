import { lazyComponent } from "../lazy.tsx"

/** Lessons and scenarios. */
export const LessonTab = lazyComponent(async () => (await import("./learning-pane.tsx")).LearningPane, {
  placeholder: "lesson>reading",
  heavy: true,
})
