-- What the jobs have done. A second time would be a second row.
CREATE TABLE effect (library TEXT, job TEXT, instance TEXT);

-- As the manuals of db-scheduler and ShedLock have them. Quartz and Spring Session bring scripts.
CREATE TABLE scheduled_tasks (
  task_name VARCHAR(100),
  task_instance VARCHAR(100),
  task_data BLOB,
  execution_time TIMESTAMP,
  picked BIT,
  picked_by VARCHAR(50),
  last_success TIMESTAMP,
  last_failure TIMESTAMP,
  consecutive_failures INT,
  last_heartbeat TIMESTAMP,
  version BIGINT,
  priority SMALLINT,
  PRIMARY KEY (task_name, task_instance)
);
CREATE TABLE shedlock (
  name VARCHAR(64) NOT NULL PRIMARY KEY,
  lock_until TIMESTAMP NOT NULL,
  locked_at TIMESTAMP NOT NULL,
  locked_by VARCHAR(255) NOT NULL
);
