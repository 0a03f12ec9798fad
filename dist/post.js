#!/usr/bin/env node
import { runPost } from './bundle.js';
await runPost();
