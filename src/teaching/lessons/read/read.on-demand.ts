export { readDebrief } from "./debrief.ts"
export { readLibrary } from "./library.ts"
export { readLesson } from "./lesson.ts"
