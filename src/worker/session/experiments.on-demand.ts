export { answerExperimentRequest } from "./experiment-job.ts"
