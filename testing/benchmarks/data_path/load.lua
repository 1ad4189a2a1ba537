-- Sends requests for some seconds, and ends when all are answered. wrk itself would cut the running requests off. They
-- would cost time without counting, and MinIO would keep their keys locked.
local ffi = require("ffi")
ffi.cdef([[
  void *calloc(size_t, size_t); int clock_gettime(int, long[2]); int getpid(void); int kill(int, int);
  int sem_post(void *); int sem_wait(void *);
  int sem_getvalue(void *, int[1]); int sem_init(void *, int, unsigned);
]])
local CLOCK_MONOTONIC, SIGINT, NEVER_MILLIS, SEMAPHORE_BYTES, QUANTILES = 1, 2, 1e9, 64, 200
local requests, at, time, started = {}, 0, ffi.new("long[2]"), 0
local semaphores, clients, seconds, threads, deadline, own

local function now()
  ffi.C.clock_gettime(CLOCK_MONOTONIC, time)
  return tonumber(time[0]) + tonumber(time[1]) / 1e9
end
local function new_semaphore()
  local semaphore = ffi.C.calloc(1, SEMAPHORE_BYTES)
  ffi.C.sem_init(semaphore, 0, 0)
  return tonumber(ffi.cast("intptr_t", semaphore))
end
-- Each thread has its own variables, so semaphores start the threads, and count the clients that have finished.
function setup(thread)
  semaphores = semaphores or {gate = new_semaphore(), finished = new_semaphore()}
  started = started + 1
  thread:set("number", started)
  for name, semaphore in pairs(semaphores) do thread:set(name, semaphore) end
end
function init(args)
  local body, paths = args[1] == "PUT" and io.open(args[3], "rb"):read("*a") or nil, {}
  for path in io.lines(args[2]) do paths[#paths + 1] = path end
  clients, seconds, threads = tonumber(args[4]), tonumber(args[5]), tonumber(args[6])
  own = clients / threads
  -- wrk copies what a function named "request" returns, and with TLS calls it again whenever the socket is full.
  if body and #body > 65536 then
    wrk.method, wrk.path, wrk.body = args[1], paths[number], body
  else
    for n, path in ipairs(paths) do requests[n] = wrk.format(args[1], path, nil, body) end
    request = function() at = at % #requests + 1; return requests[at] end
  end
end
-- wrk starts its clock only with its last thread. The others would have sent requests by then.
local function await_last_thread()
  if number < threads then ffi.C.sem_wait(ffi.cast("void *", gate)) end
  ffi.C.sem_post(ffi.cast("void *", gate))
end
function delay()
  if not deadline then
    await_last_thread()
    deadline = now() + seconds
  end
  if now() < deadline then return 0 end
  local count = ffi.new("int[1]")
  ffi.C.sem_post(ffi.cast("void *", finished))
  ffi.C.sem_getvalue(ffi.cast("void *", finished), count)
  own = own - 1
  if own == 0 then wrk.thread:stop() end
  if count[0] == clients then ffi.C.kill(ffi.C.getpid(), SIGINT) end
  return NEVER_MILLIS
end
function done(summary, latency)
  local e = summary.errors
  local quantiles = {}
  for n = 1, QUANTILES do quantiles[n] = latency:percentile(100 * (n - 0.5) / QUANTILES) / 1e3 end
  print(string.format('{"count": %d, "seconds": %f, "quantiles_ms": [%s], "slowest_ms": %f, "errors": %d}',
    summary.requests, summary.duration / 1e6, table.concat(quantiles, ","), latency.max / 1e3,
    e.connect + e.read + e.write + e.status + e.timeout))
end
