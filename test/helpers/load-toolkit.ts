// A front end loads the toolkit. A unit test starts below the front ends, and must not depend on an earlier test for that.
import { loadToolkit } from '#adapters/github/toolkit.js';

await loadToolkit();
